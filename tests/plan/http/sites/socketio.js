// socketio.js serve PORT: answers "cookie" with the cookie of the handshake.
// socketio.js visit PORT TRANSPORT...: ten clients ask for it, and print the answers.
const [role, port, ...transports] = process.argv.slice(2)

async function visit (number) {
  const socket = require('socket.io-client').io(`http://127.0.0.1:${port}`,
    { forceNew: true, reconnection: false, transports, extraHeaders: { Cookie: `_ga=${number}` } })
  return socket.timeout(20000).emitWithAck('cookie').catch(String)
}

if (role === 'serve') {
  const server = require('http').createServer((_, response) => response.end())
  new (require('socket.io').Server)(server).on('connection', socket => socket.on('cookie', reply => reply(socket.handshake.headers.cookie)))
  server.listen(port, '127.0.0.1')
} else {
  Promise.all([...Array(10).keys()].map(visit)).then(answers => process.stdout.write(answers.join('\n'), () => process.exit()))
}
