import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import { haveSameJsonText } from '../../../engine/text/canonical.ts'
import type { MapReduceConfig, MapReduceScenario, Partitioner } from '../../../protocols/mapreduce/config.ts'
import { jobInputFiles } from '../../../protocols/mapreduce/data/inputFiles.ts'
import {
  type PythonJob,
  type PythonProgram,
  prerecordedJobOf,
  pythonJobOf,
  pythonProgramOf,
} from '../../../protocols/mapreduce/recorded/schema.ts'
import { inputModeOfMapFunction } from '../../../protocols/mapreduce/settings.ts'
import {
  createWordCountJobSource,
  type EditableJobs,
  toEditableJobs,
  withEditedJobs,
} from '../../../protocols/mapreduce/user-functions/editableJobs.ts'
import { decodeDataFile } from '../../../store/loading/readTextFile.ts'
import type { InputFileDraft } from '../../../ui/code-editor/inputFileDrafts.ts'
import type { CodeDraftUpdater } from '../../../ui/code-editor/useCodeDraft.ts'
import { createScenarioFromInput } from '../textScenario.ts'

/** The contents of the job editor. They may be invalid. An omitted field keeps the value of the open scenario. */
export interface JobEditorDraft extends EditableJobs {
  readonly files?: readonly InputFileDraft[]
  readonly partitioner?: Partitioner
  /** The scripts and settings of a job in Python. The draft keeps both languages, so that switching loses no code. */
  readonly python?: PythonJob
  /** A Python job in one file. If present, it takes the place of `python`. */
  readonly program?: PythonProgram
  /** Whether the editor shows and runs Python instead of `jobs`. */
  readonly isPython?: boolean
}

export type JobDraftUpdater = CodeDraftUpdater<JobEditorDraft>

const serializeDraft = ({ jobs, files, partitioner, isCombinerOff, python, program }: JobEditorDraft): string =>
  JSON.stringify([jobs, files, partitioner, isCombinerOff, python, program])

export const isSameJobDraft = (a: JobEditorDraft, b: JobEditorDraft): boolean => serializeDraft(a) === serializeDraft(b)

export function createJobDraftFromConfig(config: Pick<MapReduceConfig, 'input' | 'job' | 'combiner'>): JobEditorDraft {
  const [python, program] = [pythonJobOf(config), pythonProgramOf(config)]
  if (python || program) return { jobs: [createWordCountJobSource('words')], python, program, isPython: true }
  return toEditableJobs(config)
}

/** Returns the scenario's input as text files, or undefined if the input is a list of pairs. */
export function inputFilesOfScenario(scenario: MapReduceScenario): InputFileDraft[] | undefined {
  const { config } = scenario
  if (inputModeOfMapFunction(config) === 'pairs') return undefined
  return jobInputFiles(config, scenario.files).map(({ name, data }) => ({ name, text: decodeUtf8(data) }))
}

/** Returns the scenario that runs the draft. New input files make it a new scenario with the given title. */
export function applyDraftToScenario(draft: JobEditorDraft, old: MapReduceScenario, title: string): MapReduceScenario {
  const edited = {
    ...old,
    config: withEditedJobs({ ...old.config, partitioner: draft.partitioner ?? old.config.partitioner }, draft),
  }
  const oldFiles = inputFilesOfScenario(old)
  const { files = oldFiles } = draft
  // The title and key steps of a Python job do not describe a job in JavaScript.
  if (files === undefined || (haveSameJsonText(files, oldFiles) && !prerecordedJobOf(old.config))) return edited
  return {
    ...createScenarioFromInput(title, { files: files.map(decodeDataFile) }, edited),
    summary: 'Your functions, run on your input files.',
  }
}
