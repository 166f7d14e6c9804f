// The `why` fields in a job's states and messages hold fixed codes, because they are included in the hash that
// identifies a run. The codes look like sentences, because an earlier version (commit c050a76) showed them to users.
// They must never change. The text that users read now is in failures.ts.
import { formatJobFailure, type JobFailure, type JobFunctionName, type SandboxLimit } from './failures.ts'

/** An encoded `JobFailure`. */
export type EncodedJobFailure = string & { readonly brand: 'FailureCode' }

const LIMIT_CODES: Readonly<Record<SandboxLimit, string>> = {
  steps: 'stopped, because it does not come to an end',
  memory: 'stopped, because it takes too much memory',
  stack: 'stopped, because it calls itself without end',
  work: 'stopped, because it does too much',
  nesting: 'stopped, because a value is nested too deeply',
  output: 'stopped, because its output is too large',
  time: 'stopped, because it takes too long',
}

/** Each `{field}` is replaced by that field of the failure. Decoding uses the first template that matches. */
const TEMPLATES: Readonly<Record<Exclude<JobFailure['kind'], `function${string}`>, string>> = {
  inChain: 'job {job} of {jobCount}: {cause}',
  chainLimit: '{amount} {unit} exceed {limit}',
  taskFailed: '{task} failed {times} times: {cause}',
  inputMissing: 'the input is not in HDFS',
  noWorkers: 'no worker is left',
  outputUnavailable: 'its output cannot be fetched',
  noSuchFile: 'there is no file {file}',
  fileExists: 'there is a file {file} already',
  fileLeased: '{node} holds the lease on {file}',
  lastBlockUnavailable: 'no live datanode has the last block of {file}',
  blockUnavailable: 'no live datanode has block {index} of {file}',
  blockUnreadable: 'block {index} of {file} cannot be read',
  noDatanode: 'no datanode takes block {index} of {file}',
  noAnswer: '{node} does not answer',
  crashed: '{node} was down',
  leaseExpired: 'namenode has not heard of it for too long',
  tooManyTries: 'it has been tried 4 times',
}

const NUMBER_FIELDS = ['index', 'times', 'job', 'jobCount', 'amount', 'limit']
const FIELD = /\{(\w+)\}/g
const FUNCTION_CODE = /^(map|combine|reduce|partition|compare)(?:, (?:from )?line (\d+)(?: on)?)?: (.*)$/s
const PATTERNS = Object.entries(TEMPLATES).map(([kind, template]) => {
  const source = template.replace(
    FIELD,
    (_, field) => `(?<${field}>${field === 'file' || field === 'cause' ? '.*' : '\\S+'})`,
  )
  return { kind, pattern: new RegExp(`^${source}$`, 's') }
})

export function encodeFailure(failure: JobFailure): EncodedJobFailure {
  if (failure.kind === 'functionThrew' || failure.kind === 'functionStopped') {
    const { name, line } = failure
    const reason = failure.kind === 'functionThrew' ? failure.message : LIMIT_CODES[failure.limit]
    const location = line === null ? '' : reason === LIMIT_CODES.steps ? `, from line ${line} on` : `, line ${line}`
    return `${name}${location}: ${reason}` as EncodedJobFailure
  }
  const fields: Readonly<Record<string, unknown>> =
    'cause' in failure ? { ...failure, cause: encodeFailure(failure.cause) } : { ...failure }
  return TEMPLATES[failure.kind].replace(FIELD, (_, field: string) => String(fields[field])) as EncodedJobFailure
}

export function decodeFailure(code: EncodedJobFailure): JobFailure {
  const [, name, line, message = ''] = FUNCTION_CODE.exec(code) ?? []
  if (name !== undefined) {
    const location = { name: name as JobFunctionName, line: line === undefined ? null : Number(line) }
    const limit = (Object.keys(LIMIT_CODES) as SandboxLimit[]).find((item) => LIMIT_CODES[item] === message)
    return limit ? { kind: 'functionStopped', ...location, limit } : { kind: 'functionThrew', ...location, message }
  }
  for (const { kind, pattern } of PATTERNS) {
    const match = pattern.exec(code)
    if (match === null) continue
    const fields = Object.entries(match.groups ?? {}).map(([field, text]) => {
      if (field === 'cause') return [field, decodeFailure(text as EncodedJobFailure)]
      return [field, NUMBER_FIELDS.includes(field) ? Number(text) : text]
    })
    return { kind, ...Object.fromEntries(fields) } as JobFailure
  }
  throw new Error(`Unknown failure code: ${code}`)
}

/** Returns the user-facing text of a failure code, or an empty string for null. */
export const formatEncodedFailure = (code: EncodedJobFailure | null): string =>
  code === null ? '' : formatJobFailure(decodeFailure(code))
