import { formatBinarySize } from '../../engine/text/binarySize.ts'
import { formatCount } from '../../engine/text/plural.ts'

/** The largest file whose contents are simulated. A larger file has only a size. */
export const MAX_SIMULATED_FILE_CONTENT_BYTES = 8_000_000

/** Part of a file: its contents with one character per byte or, for a large file, only the number of bytes. */
export type FileData = string | { readonly length: number }

export const hasFileContents = (data: FileData): data is string => typeof data === 'string'

/** Returns file data that has only a size. It is frozen, so states and messages can safely share it. */
export const createSizeOnlyFileData = (length: number): FileData => (length > 0 ? Object.freeze({ length }) : '')

/** Returns the contents, or an empty string if the data has only a size. */
export const contentsOfFileData = (data: FileData): string => (hasFileContents(data) ? data : '')

export function sliceFileData(data: FileData, from: number, to = data.length): FileData {
  return hasFileContents(data) ? data.slice(from, to) : createSizeOnlyFileData(Math.min(to, data.length) - from)
}

/** Joins two parts. The result has contents only if both parts have contents. */
export function concatFileData(first: FileData, second: FileData): FileData {
  if (hasFileContents(first) && hasFileContents(second)) return first + second
  return createSizeOnlyFileData(first.length + second.length)
}

/** Formats a size for a label: "64 B", or "128 MB" for data without contents. */
export const formatDataSizeLabel = (data: FileData): string =>
  hasFileContents(data) ? `${data.length} B` : formatBinarySize(data.length)

/** Formats a size for a sentence: "64 bytes", or "128 MB" if the file is too large for its contents to be simulated. */
export const formatFileSize = (bytes: number): string =>
  bytes > MAX_SIMULATED_FILE_CONTENT_BYTES ? formatBinarySize(bytes) : formatCount(bytes, 'byte')

/** Formats a size for a sentence: "64 bytes", or "2 MB" for data without contents. */
export const formatDataSize = (data: FileData): string =>
  hasFileContents(data) ? `${data.length} bytes` : formatBinarySize(data.length)
