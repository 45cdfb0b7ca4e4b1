// The guide for self-hosting sets this header on every path.
module.exports = { headers: async () => [{ source: '/:path*', headers: [{ key: 'X-Accel-Buffering', value: 'no' }] }] }
