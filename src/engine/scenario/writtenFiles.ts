import * as v from 'valibot'
import { integerSchema, limitedListSchema, textSchema } from './schema.ts'
import { withDescription } from './schemaHelpers.ts'

/** `bytes` applies to the contents of all files together. sandbox/python/written_files.py enforces the limits. */
export const WRITTEN_FILE_LIMITS = { files: 200, bytes: 6_000_000, nameCharacters: 255 } as const

const amount = integerSchema(0, Number.MAX_SAFE_INTEGER)
const isBase64 = (text: string) => text.length % 4 === 0 && /^[A-Za-z\d+/]*={0,2}$/.test(text)

const writtenFileSchema = v.strictObject({
  name: withDescription('The path of the file.', textSchema(WRITTEN_FILE_LIMITS.nameCharacters)),
  bytes: withDescription('The size of the file. A file that was too large to keep has no contents.', amount),
  text: v.exactOptional(withDescription('The contents of a text file.', textSchema(WRITTEN_FILE_LIMITS.bytes))),
  base64: v.exactOptional(
    withDescription(
      'The contents of a binary file.',
      v.pipe(textSchema((WRITTEN_FILE_LIMITS.bytes / 3) * 4), v.check(isBase64)),
    ),
  ),
})

/** The files that a Python program has written. */
export const writtenFilesSchema = v.strictObject({
  files: withDescription(
    'The files that were kept.',
    limitedListSchema(writtenFileSchema, WRITTEN_FILE_LIMITS.files, 'files'),
  ),
  omittedCount: withDescription('The number of further files, which exceeded the limit.', amount),
})

export type WrittenFile = v.InferOutput<typeof writtenFileSchema>
export type WrittenFiles = v.InferOutput<typeof writtenFilesSchema>
