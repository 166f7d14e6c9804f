export function encodeBase64(bytes: Uint8Array): string {
  let text = ''
  // Convert the bytes in chunks, because a function call accepts only a limited number of arguments.
  for (let i = 0; i < bytes.length; i += 8192) text += String.fromCharCode(...bytes.subarray(i, i + 8192))
  return btoa(text)
}
