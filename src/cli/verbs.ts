import { MAX_NODES_FOR_PER_STEP_CHECKS, type ViolationTrackingOptions } from '../engine/run/violations.ts'
import { formatWithSeparators } from '../engine/text/plural.ts'
import type { CliOptionSpec, CliOptionSpecs, CliOptionValues } from './arguments.ts'
import { runSubcommandOnScenarioFile } from './scenarioInput.ts'

type OptionSpecs = CliOptionSpecs

/** A subcommand of the command line. Its code is loaded on demand. */
export interface CliSubcommand {
  /** The name of the positional argument, such as `FILE`. Empty if the verb takes none. */
  readonly operand: string
  readonly needsOperand: boolean
  /** The name of any further positional arguments, such as `FILES…`. Most verbs take none. */
  readonly moreOperands?: string
  /** The help text, one string per line. */
  readonly description: readonly string[]
  /** Options with a value. */
  readonly options?: (operand: string | undefined) => Promise<OptionSpecs>
  /** Options without a value. */
  readonly switches?: OptionSpecs
  /** Returns the exit status. */
  readonly run: (operand: string, options: CliOptionValues, moreOperands: readonly string[]) => Promise<number>
}

/** A subcommand that parses its own arguments and prints its own help, because it follows another program's syntax. */
interface CliSubcommandWithOwnSyntax extends Pick<CliSubcommand, 'operand' | 'needsOperand' | 'description'> {
  /** Returns the exit status. */
  readonly runWithArguments: (args: readonly string[]) => Promise<number>
}

const FILE_OPERAND = { operand: 'FILE', needsOperand: true } as const

const violations: CliOptionSpec = {
  description: `report the first violation of each invariant, even in runs with more than ${formatWithSeparators(MAX_NODES_FOR_PER_STEP_CHECKS)} nodes`,
}

const violationOptions = (options: CliOptionValues): ViolationTrackingOptions =>
  'violations' in options ? { violations: true } : {}

/** The options that apply only if the input is a protocol file. A scenario file contains these settings itself. */
const PROTOCOL_FILE_OPTIONS: OptionSpecs = {
  commands: { default: 'LIST', description: 'for a protocol file: the commands to run, such as A:write,B:read' },
  seed: { default: '1', description: 'for a protocol file: the random seed' },
}
const fifo: CliOptionSpec = {
  description: 'for a protocol file: deliver the messages between two nodes in the order of sending',
}

export const CLI_SUBCOMMANDS: Readonly<Record<string, CliSubcommand | CliSubcommandWithOwnSyntax>> = {
  run: {
    ...FILE_OPERAND,
    description: ['runs a scenario or a protocol file (.js) and prints the result as one JSON object'],
    options: async () => PROTOCOL_FILE_OPTIONS,
    switches: { violations, fifo },
    run: (file, options) =>
      runSubcommandOnScenarioFile(file, options, async (text) =>
        (await import('./run.ts')).runScenarioCommand(text, violationOptions(options)),
      ),
  },
  trace: {
    ...FILE_OPERAND,
    description: ['prints one JSON line per step, followed by the result of the run'],
    options: async () => PROTOCOL_FILE_OPTIONS,
    switches: {
      full: { description: 'print large state fields in full, not only the entries that changed' },
      violations,
      fifo,
    },
    run: (file, options) =>
      runSubcommandOnScenarioFile(file, options, async (text) =>
        (await import('./trace.ts')).runTraceCommand(text, 'full' in options, violationOptions(options)),
      ),
  },
  explain: {
    ...FILE_OPERAND,
    description: ['prints the key steps and the conclusion of a run, as the app shows them, in one JSON object'],
    options: async () => PROTOCOL_FILE_OPTIONS,
    switches: { fifo },
    run: async (file, options) =>
      runSubcommandOnScenarioFile(file, options, (await import('./explain.ts')).runExplainCommand),
  },
  check: {
    ...FILE_OPERAND,
    description: [
      'runs the model checker: tries every order of events and prints a short trace that violates an invariant;',
      'exits with status 1 if it finds a violation',
    ],
    options: async () => ({ ...(await import('./check.ts')).modelCheckCliOptions, ...PROTOCOL_FILE_OPTIONS }),
    switches: {
      settle: { description: 'let each action finish before the next one starts' },
      plain: { description: 'search without partial-order reduction (slower, same verdict)' },
      fifo,
    },
    run: async (file, options) =>
      runSubcommandOnScenarioFile(file, options, (await import('./check.ts')).runModelCheckCommand),
  },
  shiviz: {
    ...FILE_OPERAND,
    description: ['prints the events of a run with their vector timestamps, as a log file for the tool ShiViz'],
    options: async () => PROTOCOL_FILE_OPTIONS,
    switches: { fifo },
    run: async (file, options) =>
      runSubcommandOnScenarioFile(file, options, (await import('./shiviz.ts')).runShivizCommand),
  },
  linearizable: {
    ...FILE_OPERAND,
    description: [
      'checks whether a history is linearizable. Give one JSON line per operation, with the fields "client", "do" (put, get, or cas for compare-and-set),',
      '"key", "value", "expect", "ok", "call" and "return"; or two events per operation, as JSON, EDN or Maelstrom’s history.txt.',
      '"return": null means that the outcome is unknown; "ok": false with a return time means that the operation had no effect',
    ],
    options: async () => (await import('./linearizable.ts')).linearizabilityCliOptions,
    run: async (file, options) => (await import('./linearizable.ts')).runLinearizabilityCommand(file, options),
  },
  wordcount: {
    ...FILE_OPERAND,
    description: ['counts the words of a file with the map, combine and reduce functions of the MapReduce lab'],
    options: async () => (await import('./wordcount.ts')).wordcountCliOptions,
    run: async (file, options) => (await import('./wordcount.ts')).runWordcountCommand(file, options),
  },
  streaming: {
    operand: 'OPTIONS',
    needsOperand: true,
    description: [
      'runs a Hadoop Streaming job, written in any language, on this computer, and can record it for the app;',
      'exits with status 1 if the job fails',
    ],
    runWithArguments: async (args) => (await import('./streaming/command.ts')).runStreamingCommand(args),
  },
  mrjob: {
    operand: 'FILE',
    needsOperand: true,
    description: [
      'runs an mrjob program with this computer’s Python 3, and can record it for the app;',
      'exits with status 1 if the job fails',
    ],
    runWithArguments: async (args) => (await import('./mrjob/mrjobCommand.ts')).runMrjobCommand(args),
  },
  spark: {
    operand: 'FILE',
    needsOperand: true,
    description: [
      'runs a PySpark program with this computer’s Python 3, and can record it for the app;',
      'exits with status 1 if the program fails',
    ],
    runWithArguments: async (args) => (await import('./spark/sparkCommand.ts')).runSparkCommand(args),
  },
  experiment: {
    operand: 'NAME',
    needsOperand: false,
    description: ['runs an experiment and prints its result; without NAME, lists all experiments and their parameters'],
    options: async (name) => (await import('./experiment.ts')).loadExperimentOptions(name),
    run: async (name, options) => (await import('./experiment.ts')).runExperimentCommand(name, options),
  },
  lecture: {
    ...FILE_OPERAND,
    description: [
      'checks every claim of a lecture file, or of a built-in one such as lecture-1 or chapter-chord, and counts its stops and screens;',
      'exits with status 1 if a claim fails',
    ],
    run: async (file) => (await import('./lecture.ts')).runLectureCommand(file),
  },
  problem: {
    operand: 'TYPE',
    needsOperand: false,
    description: [
      'prints a practice problem with its answer, or exports variants for Moodle, as QTI or as a worksheet;',
      'without TYPE, lists the problem types; the type all selects every type',
    ],
    options: async () => (await import('./problem.ts')).problemCliOptions,
    run: async (type, options) => (await import('./problem.ts')).runProblemCommand(type, options),
  },
  grade: {
    operand: 'FILE',
    needsOperand: true,
    moreOperands: 'HAND-INS…',
    description: [
      'grades hand-ins, given as files, folders or zip files after FILE, and prints the scores as one JSON object;',
      'FILE is the teacher’s assignment, or a built-in one such as assignment-chord',
    ],
    options: async () => (await import('./grade.ts')).gradeCliOptions,
    run: async (file, options, paths) => (await import('./grade.ts')).runGradeCommand(file, paths, options),
  },
  page: {
    operand: '',
    needsOperand: false,
    description: ['serves the app on localhost and opens it in a browser'],
    options: async () => (await import('./page.ts')).serveAppCliOptions,
    switches: { 'no-open': { description: 'print the URL without opening a browser' } },
    run: async (_, options) => (await import('./page.ts')).runServeAppCommand(options),
  },
}
