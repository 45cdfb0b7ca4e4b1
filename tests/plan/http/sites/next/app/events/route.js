export const dynamic = 'force-dynamic'

// One line, and the stream stays open.
export function GET (request) {
  const line = new TextEncoder().encode(`${request.headers.get('cookie')}\n`)
  return new Response(new ReadableStream({ start: stream => stream.enqueue(line) }))
}
