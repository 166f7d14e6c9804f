import * as v from 'valibot'
import { serializeDecisions } from '../../../assignments/decisions.ts'
import type { ReceivedFile } from '../../../assignments/receiveFiles.ts'
import { HAND_IN_SCHEMA_VERSION } from '../../../engine/lecture/handIn.ts'
import { validateNestingDepth } from '../../../engine/scenario/nestingDepth.ts'
import { isObject } from '../../../engine/scenario/schemaHelpers.ts'
import type { ParsedInput } from '../../../engine/text/parsedInput.ts'
import { type Decisions, readDecisions } from '../../../loading/readDecisions.ts'
import { type Roster, readRoster } from '../../../loading/readRoster.ts'
import type { StoredFormat } from './StoredValue.ts'

/** Everything that the teacher has given to the page for one assignment. The scores are computed from it. */
export interface ClassWork {
  /** Every file that was added, in the order of arrival. `selectHandIns` decides which of them count. */
  readonly files: readonly ReceivedFile[]
  readonly classList: { readonly file: string; readonly roster: Roster } | undefined
  readonly decisions: Decisions | undefined
}

export const NO_WORK: ClassWork = { files: [], classList: undefined, decisions: undefined }

const FILES_SCHEMA_VERSION = 'clusterscope-stored-files/1'
const CLASS_LIST_SCHEMA_VERSION = 'clusterscope-stored-class-list/1'

const origin = {
  file: v.string(),
  arrival: v.number(),
  submitter: v.nullable(
    v.object({
      platform: v.picklist(['Moodle', 'Canvas']),
      id: v.string(),
      name: v.string(),
      isLate: v.boolean(),
      prefix: v.string(),
    }),
  ),
  isInDownload: v.boolean(),
  fingerprint: v.string(),
}

const handInSchema = v.object({
  schema: v.literal(HAND_IN_SCHEMA_VERSION),
  assignment: v.string(),
  student: v.string(),
  answers: v.custom<Record<string, unknown>>((answers) => isObject(answers) && !validateNestingDepth(answers)),
})

const filesSchema = v.object({
  schema: v.literal(FILES_SCHEMA_VERSION),
  files: v.array(
    v.union([
      v.object({ ...origin, handIn: handInSchema, notes: v.array(v.string()) }),
      v.object({ ...origin, reason: v.string(), typedId: v.optional(v.string()) }),
    ]),
  ),
})

const classListSchema = v.nullable(
  v.object({ schema: v.literal(CLASS_LIST_SCHEMA_VERSION), file: v.string(), text: v.string() }),
)

function getValueOrThrow<Value>(parsed: ParsedInput<Value>): Value {
  if (!parsed.ok) throw new Error(parsed.error)
  return parsed.value
}

export const CLASS_WORK_FORMATS: { readonly [Part in keyof ClassWork]: StoredFormat<ClassWork[Part]> } = {
  files: {
    empty: NO_WORK.files,
    parse: (text) =>
      v.parse(filesSchema, JSON.parse(text)).files.map((one) => ({ ...one, submitter: one.submitter ?? undefined })),
    serialize: (files) =>
      JSON.stringify({
        schema: FILES_SCHEMA_VERSION,
        // The text of an assignment is needed only at the moment when its file is added.
        files: files.map((one) => ({ ...one, submitter: one.submitter ?? null, lectureText: undefined })),
      }),
  },
  classList: {
    empty: undefined,
    parse(text) {
      const stored = v.parse(classListSchema, JSON.parse(text))
      return stored ? { file: stored.file, roster: getValueOrThrow(readRoster(stored.text)) } : undefined
    },
    serialize(classList) {
      if (classList === undefined) return 'null'
      const { hasByteOrderMark, text } = classList.roster
      const original = hasByteOrderMark ? `\uFEFF${text}` : text
      return JSON.stringify({ schema: CLASS_LIST_SCHEMA_VERSION, file: classList.file, text: original })
    },
  },
  decisions: {
    empty: undefined,
    parse: (text) => (text === 'null' ? undefined : getValueOrThrow(readDecisions(text))),
    serialize: (decisions) => (decisions ? serializeDecisions(decisions) : 'null'),
  },
}

/** Appends the files of one drop, which are later than all stored files. */
export function appendFiles(files: readonly ReceivedFile[], added: readonly ReceivedFile[]): ReceivedFile[] {
  const arrival = (files.at(-1)?.arrival ?? -1) + 1
  return [...files, ...added.map((one) => ({ ...one, arrival }))]
}
