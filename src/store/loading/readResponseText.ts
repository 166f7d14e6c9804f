import { decodeText, NOT_UTF8_TEXT } from '../../loading/decodeText.ts'

/** Returns the content of a stream, or undefined as soon as it exceeds `maxBytes`. */
export async function readStreamUpTo(
  stream: ReadableStream<Uint8Array<ArrayBuffer>>,
  maxBytes: number,
): Promise<Blob | undefined> {
  const reader = stream.getReader()
  const chunks: BlobPart[] = []
  for (let size = 0; size <= maxBytes;) {
    const { done, value } = await reader.read()
    if (done) return new Blob(chunks)
    chunks.push(value)
    size += value.length
  }
  await reader.cancel()
  return undefined
}

/**
 * Returns the text of a response, or a reason that follows the file's name. Counts the bytes while reading, because the
 * server's Content-Length header may be wrong.
 */
export async function readResponseText(response: Response, maxBytes: number): Promise<string | { reason: string }> {
  if (response.body === null) return ''
  const isTooLarge = Number(response.headers.get('content-length') ?? 0) > maxBytes
  const content = isTooLarge ? undefined : await readStreamUpTo(response.body, maxBytes)
  if (content === undefined) return { reason: 'is too large to load' }
  return decodeText(new Uint8Array(await content.arrayBuffer())) ?? { reason: NOT_UTF8_TEXT }
}
