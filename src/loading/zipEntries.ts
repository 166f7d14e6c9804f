/** A file in a zip file, before it is unpacked. */
export interface ZipEntry {
  readonly path: string
  readonly storage: 'stored' | 'deflated' | 'encrypted' | 'unsupported'
  readonly data: Uint8Array
}

const SIGNATURE = { entry: 0x02014b50, end: 0x06054b50, zip64Locator: 0x07064b50 }
const STORAGE_BY_METHOD: Readonly<Record<number, ZipEntry['storage']>> = { 0: 'stored', 8: 'deflated' }
const END_RECORD_BYTES = 22
const ZIP64_LOCATOR_BYTES = 20
const ZIP64_EXTRA_ID = 1
/** A field with this value has its real value among the entry's Zip64 fields, which Moodle writes. */
const IN_ZIP64 = 0xffffffff

/** Whether the bytes start with a zip file's first entry, or with the end record of an empty zip file. */
export const isZipFile = ([p, k, third, fourth]: Uint8Array): boolean =>
  p === 0x50 && k === 0x4b && ((third === 3 && fourth === 4) || (third === 5 && fourth === 6))

/** Whether an operating system has added the file to a folder or zip file. */
export const isSystemFile = (path: string): boolean =>
  /(?:^|[\\/])(?:__MACOSX[\\/]|\._[^\\/]*$|(?:\.DS_Store|Thumbs\.db|desktop\.ini)$)/.test(path)

/**
 * Reads the central directory of a zip file, and throws if it is damaged. fflate's own readers do not fit: one trusts
 * the declared sizes, and the other mistakes the entries of a nested zip file for those of the outer file.
 */
export function* listZipEntries(zip: Uint8Array): Generator<ZipEntry> {
  const view = new DataView(zip.buffer, zip.byteOffset, zip.byteLength)
  const read16 = (at: number) => view.getUint16(at, true)
  const read32 = (at: number) => view.getUint32(at, true)
  const read64 = (at: number) => Number(view.getBigUint64(at, true))
  let end = zip.length - END_RECORD_BYTES
  while (read32(end) !== SIGNATURE.end) end--
  const isZip64 = end >= ZIP64_LOCATOR_BYTES && read32(end - ZIP64_LOCATOR_BYTES) === SIGNATURE.zip64Locator
  const count = isZip64 ? read64(read64(end - 12) + 32) : read16(end + 10)
  let at = isZip64 ? read64(read64(end - 12) + 48) : read32(end + 16)
  for (let i = 0; i < count; i++) {
    if (read32(at) !== SIGNATURE.entry) throw new RangeError('The central directory is damaged')
    const nameEnd = at + 46 + read16(at + 28)
    const extraEnd = nameEnd + read16(at + 30)
    let extra = nameEnd
    while (extra < extraEnd && read16(extra) !== ZIP64_EXTRA_ID) extra += 4 + read16(extra + 2)
    let wideFields = 0
    const [, size, header] = [24, 20, 42].map((field) =>
      read32(at + field) === IN_ZIP64 ? read64(extra + 4 + 8 * wideFields++) : read32(at + field),
    ) as [number, number, number]
    const start = header + 30 + read16(header + 26) + read16(header + 28)
    yield {
      path: new TextDecoder().decode(zip.subarray(at + 46, nameEnd)).replaceAll('\\', '/'),
      storage: read16(at + 8) & 1 ? 'encrypted' : (STORAGE_BY_METHOD[read16(at + 10)] ?? 'unsupported'),
      data: zip.subarray(start, start + size),
    }
    at = extraEnd + read16(at + 32)
  }
}
