import { startsWithHistoryRecord } from '../engine/linearizability/readHistory.ts'
import { MAX_SCENARIO_CHARACTERS } from '../engine/scenario/parse.ts'
import { fieldsOf } from '../engine/text/fields.ts'

type FileKind = 'scenario' | 'lecture' | 'handIn' | 'progress' | 'history' | 'text'

/** The part of `schema` before the version. */
const KINDS_BY_FORMAT: ReadonlyMap<string | undefined, FileKind> = new Map([
  ['clusterscope', 'scenario'],
  ['clusterscope-lecture', 'lecture'],
  ['clusterscope-handin', 'handIn'],
  ['clusterscope-progress', 'progress'],
])

/**
 * Decides how a file is opened. One of our own files is a single JSON object, whose field `schema` names its kind. So a
 * text that only quotes such a file is a text. A history comes from other tools and has no such field. Any other JSON
 * file counts as a scenario, whose reader reports its syntax error or its missing fields.
 */
export function findFileKind({ name, type }: Pick<File, 'name' | 'type'>, text: string): FileKind {
  const kind = KINDS_BY_FORMAT.get(readSchemaField(text)?.split('/')[0])
  if (kind !== undefined) return kind
  if (startsWithHistoryRecord(text)) return 'history'
  return /\.json$/i.test(name) || type === 'application/json' ? 'scenario' : 'text'
}

function readSchemaField(text: string): string | undefined {
  // None of our formats allows a longer file, and parsing it could take gigabytes of memory.
  if (text.length > MAX_SCENARIO_CHARACTERS) return undefined
  try {
    const { schema } = fieldsOf(JSON.parse(text))
    return typeof schema === 'string' ? schema : undefined
  } catch {
    return undefined
  }
}
