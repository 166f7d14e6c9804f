import type { SparkScenario } from '../../../protocols/spark/config.ts'
import {
  detectSparkProgramLanguage,
  type SparkProgramLanguage,
} from '../../../protocols/spark/python/programLanguage.ts'
import type { PysparkRecording } from '../../../protocols/spark/python/recordingField.ts'
import { DEFAULT_INPUT_FILE_NAME } from '../../../protocols/textInput.ts'
import {
  appendFileKeepingItsName,
  type InputFileDraft,
  isPythonFileName,
} from '../../../ui/code-editor/inputFileDrafts.ts'
import { findLessonInPython, PYTHON_WORD_COUNT } from '../model/lessonsInPython.ts'
import { withChangedSparkConfig } from './editedSparkScenario.ts'
import type { SparkProgramDraft } from './sparkProgramDraftStore.ts'

const JAVASCRIPT_WORD_COUNT = `sc.textFile('text.txt', 2)
  .flatMap((line) => line.split(' '))
  .map((word) => [word, 1])
  .reduceByKey((a, b) => a + b)
  .collect()
`

export function listSparkInputFiles({ config, files }: SparkScenario): readonly InputFileDraft[] {
  const { input } = config
  if (input === undefined) return []
  if ('files' in input) return input.files
  return [{ name: DEFAULT_INPUT_FILE_NAME, text: 'text' in input ? input.text : (files?.[input.file] ?? '') }]
}

export const languageOfSparkDraft = ({ language, program }: SparkProgramDraft): SparkProgramLanguage =>
  language ?? detectSparkProgramLanguage(program) ?? 'javascript'

/** Returns the scenario's program in this language, or undefined if it exists only in the other language. */
export function createSparkDraftIn(
  language: SparkProgramLanguage,
  { config }: SparkScenario,
): SparkProgramDraft | undefined {
  const { program, recording } = config
  if (language === 'javascript') return recording ? undefined : { program }
  if (recording) return { program, language, arguments: formatArguments(recording.arguments) }
  const translation = findLessonInPython(program)
  return translation === undefined ? undefined : { program: translation, language }
}

export const createSparkWordCountDraft = (language: SparkProgramLanguage): SparkProgramDraft => ({
  program: language === 'python' ? PYTHON_WORD_COUNT : JAVASCRIPT_WORD_COUNT,
  language,
})

const formatArguments = (args: readonly string[]): string =>
  args.map((text) => (/^[^\s'"]+$/.test(text) ? text : text.includes('"') ? `'${text}'` : `"${text}"`)).join(' ')

/** Splits at spaces, except inside quotes. */
export const parseProgramArguments = (text: string): string[] =>
  Array.from(text.matchAll(/"([^"]*)"|'([^']*)'|\S+/g), ([word, double, single]) => double ?? single ?? word)

/** Returns the text of the field Arguments, or undefined if the program reads none. Most programs expect a file. */
export function argumentsOfSparkDraft(draft: SparkProgramDraft, files: readonly InputFileDraft[]): string | undefined {
  if (!/\b(argv|argparse)\b/.test(draft.program)) return undefined
  const guess = [files[0]?.name ?? DEFAULT_INPUT_FILE_NAME, ...(draft.program.includes('argv[2]') ? ['output'] : [])]
  return draft.arguments ?? formatArguments(guess)
}

/** Returns the scenario with the draft's program and input, and with the recording of a Python program. */
export function applySparkDraft(
  scenario: SparkScenario,
  draft: SparkProgramDraft,
  recording?: PysparkRecording,
): SparkScenario {
  const { program, files } = draft
  const { recording: _outdated, ...config } = scenario.config
  const edited = withChangedSparkConfig({ ...scenario, config }, { program, ...(recording && { recording }) })
  if (files === undefined && languageOfSparkDraft(draft) === 'javascript') return edited
  // With another input or language, the scenario is no longer a variant of a built-in lesson, so it loses the lesson's
  // title and key steps.
  const input = files && { input: files.length > 0 ? { files: [...files] } : { text: '' } }
  const { basedOn: _lesson, beats: _keySteps, ...own } = edited
  const title = files ? 'Your program and input' : scenario.config.recording ? scenario.title : 'Your Python program'
  return { ...own, config: { ...edited.config, ...input }, title, summary: '', expect: [] }
}

/** Adds the files that the user has opened: a program, which replaces the draft's program, and other files. */
export function addFilesToSparkDraft(
  scenario: SparkScenario,
  draft: SparkProgramDraft,
  program: InputFileDraft | undefined,
  others: readonly InputFileDraft[],
): SparkProgramDraft {
  const hasOwnInput = draft.files !== undefined || scenario.config.recording !== undefined
  // A program that comes with its own input needs none of the earlier files. A notebook often downloads its input,
  // and must not silently read a lesson's text instead.
  const startsEmpty = program && (!others.every(isPythonFileName) || (/\.ipynb$/i.test(program.name) && !hasOwnInput))
  const kept = startsEmpty ? [] : draft.files
  return {
    ...draft,
    ...(program && { program: program.text, language: 'python', arguments: undefined, fileName: program.name }),
    files: others.length === 0 ? kept : others.reduce(appendFileKeepingItsName, kept ?? listSparkInputFiles(scenario)),
  }
}
