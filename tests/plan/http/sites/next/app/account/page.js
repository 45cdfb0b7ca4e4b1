import { cookies } from 'next/headers'

export default async function Account () {
  return <p>{`Cart of ${(await cookies()).get('cart')?.value}`}</p>
}
