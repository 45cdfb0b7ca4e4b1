// Uses the AWS SDK for JavaScript for gateway_test.py, which passes the binding on stdin and checks the printed result.
const crypto = require("node:crypto");
const fs = require("node:fs");
const { Readable } = require("node:stream");
const { GetObjectCommand, PutObjectCommand, S3Client } = require("@aws-sdk/client-s3");
const { Upload } = require("@aws-sdk/lib-storage");
const { getSignedUrl } = require("@aws-sdk/s3-request-presigner");

async function main(given) {
  const settings = {
    region: given.region,
    forcePathStyle: true,
    credentials: { accessKeyId: given["access-key-id"], secretAccessKey: given["secret-access-key"] },
  };
  const client = new S3Client({ ...settings, endpoint: given.endpoint });
  const signer = new S3Client({ ...settings, endpoint: given.public });
  const at = (Key) => ({ Bucket: given.name, Key });
  const read = async (key) => (await client.send(new GetObjectCommand(at(key)))).Body.transformToString();

  await client.send(new PutObjectCommand({ ...at("small"), Body: "small" }));
  // A stream is sent in chunks, with its checksum in a trailer.
  await client.send(new PutObjectCommand({ ...at("stream"), Body: Readable.from([Buffer.from("streamed")]), ContentLength: 8 }));
  const large = crypto.randomBytes(given.largeBytes);
  await new Upload({ client, params: { ...at("large"), Body: large } }).done();
  return {
    text: await read("small"),
    streamed: await read("stream"),
    largeHash: crypto.createHash("sha256").update(large).digest("hex"),
    getLink: await getSignedUrl(signer, new GetObjectCommand(at("small"))),
    putLink: await getSignedUrl(signer, new PutObjectCommand(at("direct"))),
  };
}

main(JSON.parse(fs.readFileSync(0))).then((result) => console.log(JSON.stringify(result)));
