import * as v from 'valibot'
import { type ByteString, encodeUtf8 } from '../engine/input/utf8.ts'
import type { FileTextsByName, Scenario } from '../engine/scenario/scenario.ts'
import { strictObjectSchema, withDescription } from '../engine/scenario/schemaHelpers.ts'
import { nonEmptyListSchema } from './configSchemas.ts'

/** The text that a MapReduce job or a Spark program reads. */
export type TextInput =
  | { readonly text: string }
  | { readonly file: string }
  | { readonly files: readonly { readonly name: string; readonly text: string }[] }

/** The file name for input that is given as plain text. */
export const DEFAULT_INPUT_FILE_NAME = 'input'

const builtInFileSchema = v.pipe(
  v.string('a path'),
  v.regex(/^texts\/[a-z0-9-]{1,60}\.txt$/, 'the path of a built-in text, in the form texts/NAME.txt'),
)

/** Returns the schemas of the three forms of `TextInput`: `text`, `file` and `files`. */
export function createTextInputSchemas(
  fileName: v.GenericSchema<string>,
  limits: { readonly bytes: number; readonly files: number },
) {
  const text = withDescription(
    'The contents of the file.',
    v.pipe(v.string('text'), v.maxLength(limits.bytes, `at most ${limits.bytes / 1e6} million characters`)),
  )
  return [
    withDescription('A single input file, given as text.', strictObjectSchema({ text })),
    withDescription(
      'A built-in text file.',
      strictObjectSchema({
        file: withDescription('The path of the file, such as texts/sonnets.txt.', builtInFileSchema),
      }),
    ),
    withDescription(
      'Several input files.',
      strictObjectSchema({
        files: nonEmptyListSchema(
          'The input files, in order.',
          strictObjectSchema({ name: fileName, text }),
          'file',
          limits.files,
        ),
      }),
    ),
  ] as const
}

/** Returns the paths of the built-in texts that must be loaded before a scenario with this config can run. */
export function builtInTextPathsOf({
  config: { input },
}: Scenario<{ readonly input?: TextInput | { readonly pairs: unknown } }>): string[] {
  return input !== undefined && 'file' in input ? [input.file] : []
}

/** Returns the name and the bytes of each input file. `texts` holds the contents of the built-in texts, by path. */
export function textInputFiles(input: TextInput, texts: FileTextsByName = {}): { name: string; data: ByteString }[] {
  if ('text' in input) return [{ name: DEFAULT_INPUT_FILE_NAME, data: encodeUtf8(input.text) }]
  if ('files' in input) return input.files.map(({ name, text }) => ({ name, data: encodeUtf8(text) }))
  return [{ name: input.file.slice(input.file.lastIndexOf('/') + 1), data: encodeUtf8(texts[input.file] ?? '') }]
}
