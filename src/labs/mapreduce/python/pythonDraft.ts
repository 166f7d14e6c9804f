import type { PythonJob, PythonJobFile, PythonProgram } from '../../../protocols/mapreduce/recorded/schema.ts'
import {
  STREAMING_COMMAND_ROLES,
  type StreamingCommandRole,
} from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import {
  appendFileWithValidHdfsName,
  type InputFileDraft,
  isPythonFileName,
} from '../../../ui/code-editor/inputFileDrafts.ts'
import type { JobEditorExample } from '../functions/draftExamples.ts'
import type { JobEditorDraft } from '../functions/jobDraft.ts'
import wordCountMapper from './examples/word_count_mapper.py?raw'
import wordCountReducer from './examples/word_count_reducer.py?raw'
import { isFrameworkCode, readsStandardInput, recognizeProgramStyle } from './recognizePython.ts'

export const createPythonScript = (role: StreamingCommandRole, text = ''): PythonJobFile => ({
  name: `${role}.py`,
  text,
})

/** The scripts start empty, so that the user can paste into them at once. The numbers of tasks are Hadoop's defaults. */
export const EMPTY_PYTHON_JOB: PythonJob = {
  mapper: createPythonScript('mapper'),
  helpers: [],
  mappers: 2,
  reducers: 1,
  options: '',
}

export function listPythonJobExamples({ jobs }: JobEditorDraft): JobEditorExample[] {
  const python = {
    ...EMPTY_PYTHON_JOB,
    reducers: 2,
    mapper: createPythonScript('mapper', wordCountMapper),
    reducer: createPythonScript('reducer', wordCountReducer),
  }
  const combined = { ...python, combiner: createPythonScript('combiner', wordCountReducer) }
  return [
    { id: 'python-count', title: 'Word count', draft: { jobs, python, isPython: true } },
    { id: 'python-combiner', title: 'Word count with a combiner', draft: { jobs, python: combined, isPython: true } },
  ]
}

/** Returns the draft in Python, with these changes. */
export const withPythonFields = (draft: JobEditorDraft, fields: Partial<PythonJob>): JobEditorDraft => ({
  ...draft,
  isPython: true,
  program: undefined,
  python: { ...(draft.python ?? EMPTY_PYTHON_JOB), ...fields },
})

/** Returns the scripts or the program that the editor shows in Python. */
export const pythonSourceOf = ({ program, python }: JobEditorDraft): PythonJob | PythonProgram =>
  program ?? python ?? EMPTY_PYTHON_JOB

/** Returns the draft with `file` as its program, or undefined if the file does not hold a whole job. */
export function withPythonProgram(draft: JobEditorDraft, file: PythonJobFile): JobEditorDraft | undefined {
  const kind = recognizeProgramStyle(file.text)
  if (kind === undefined) return undefined
  // These are the numbers of `clusterscope mrjob` and `clusterscope streaming`.
  const [mappers, reducers] = [kind === 'mrjob' ? 1 : EMPTY_PYTHON_JOB.mappers, EMPTY_PYTHON_JOB.reducers]
  // A corrected program keeps its settings, but they do not fit another program.
  const settings =
    draft.program?.file.name === file.name
      ? draft.program
      : { helpers: pythonSourceOf(draft).helpers, arguments: '', mappers, reducers }
  return { ...draft, isPython: true, program: { ...settings, kind, file } }
}

/** Returns the draft with new text in a script. If the text is a whole job, it becomes the draft's program instead. */
export const withPythonScript = (
  draft: JobEditorDraft,
  role: StreamingCommandRole,
  script: PythonJobFile,
): JobEditorDraft =>
  withPythonProgram(draft, { name: 'job.py', text: script.text }) ?? withPythonFields(draft, { [role]: script })

const ROLE_NAMES: Readonly<Record<StreamingCommandRole, RegExp>> = {
  mapper: /map/,
  combiner: /comb/,
  reducer: /reduc|(^|[^a-z])red([^a-z]|$)/,
}

/** Chooses the scripts by their names. If no name fits the mapper, a script that reads standard input takes its place. */
function assignRoles(scripts: readonly PythonJobFile[]): Partial<Record<StreamingCommandRole, PythonJobFile>> {
  // A module such as map_utils.py must not take the place of mapper.py.
  const free = scripts
    .filter(({ text }) => !isFrameworkCode(text))
    .toSorted((a, b) => Number(readsStandardInput(b.text)) - Number(readsStandardInput(a.text)))
  const roles: Partial<Record<StreamingCommandRole, PythonJobFile>> = {}
  for (const role of STREAMING_COMMAND_ROLES) {
    const index = free.findIndex(({ name }) => ROLE_NAMES[role].test(name.toLowerCase().replace(/map_?reduce/, '')))
    if (index >= 0) [roles[role]] = free.splice(index, 1)
  }
  const [other] = free
  if (other !== undefined && readsStandardInput(other.text)) roles.mapper ??= other
  return roles
}

/**
 * Adds files from disk to the draft. A Python file becomes the program, a script or a helper. Any other file is a
 * helper if the code opens it by its name, and otherwise an input file.
 *
 * @param keptInput the input files that stay if the new files include input.
 */
export function withOpenedPythonFiles(
  draft: JobEditorDraft,
  opened: readonly InputFileDraft[],
  keptInput: readonly InputFileDraft[],
): JobEditorDraft {
  // A browser saves a second download as "mapper (1).py". Windows line endings would break the line `#!…` on a cluster.
  const scripts = opened.filter(isPythonFileName).map(({ name, text }) => ({
    name: name.replace(/ \(\d+\)/, '').replace(/^\W|[^\w.-]/g, '_'),
    text: text.replace(/\r\n?/g, '\n'),
  }))
  const main = scripts.find(({ text }) => recognizeProgramStyle(text) !== undefined)
  const roles = main === undefined ? assignRoles(scripts) : {}
  const keepsProgram = draft.program !== undefined && Object.keys(roles).length === 0
  const next = (main && withPythonProgram(draft, main)) ?? (keepsProgram ? draft : withPythonFields(draft, roles))
  const source = pythonSourceOf(next)
  const placed = 'kind' in source ? [source.file] : STREAMING_COMMAND_ROLES.map((role) => source[role])
  const code = [...placed, ...source.helpers, ...scripts].map((file) => file?.text).join('\n')
  // A program for MapReduce.py opens its input files itself.
  const hasHelperData = next.program?.kind !== 'MapReduce.py'
  const namesInCode = [...code.matchAll(/(?:open|Path)\(\s*r?['"](?:\.\/)?([^'"]+)/g)].map(([, name]) => name)
  const isHelper = ({ name }: InputFileDraft) =>
    source.helpers.some((helper) => helper.name === name) || (hasHelperData && namesInCode.includes(name))
  const others = opened.filter((file) => !isPythonFileName(file))
  const added = [...scripts.filter((script) => !placed.includes(script)), ...others.filter(isHelper)]
  const input = others.filter((file) => !isHelper(file))
  const kept = source.helpers.filter(({ name }) => ![...scripts, ...added].some((file) => file.name === name))
  const helpers = [...kept, ...added]
  return {
    ...('kind' in source
      ? { ...next, isPython: true, program: { ...source, helpers } }
      : withPythonFields(next, { helpers })),
    files: input.length === 0 ? draft.files : input.reduce(appendFileWithValidHdfsName, keptInput),
  }
}
