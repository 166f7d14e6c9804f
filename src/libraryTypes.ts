// The public types of the library. This file is published unchanged, so it must not import anything.

/** The name of a node: a number on a Chord ring, and a string in other labs. */
export type NodeName = string | number

/**
 * Settings for running a protocol that is written in JavaScript. A scenario file has its own fields for these settings.
 */
export interface ProtocolOptions {
  /** The commands to run, in order. Each entry names a node and a command, such as `A:write`. */
  readonly commands?: readonly string[]
  /** Whether the messages from one node to another arrive in the order of sending. The default is false. */
  readonly fifo?: boolean
  /** The random seed. The default is 1. */
  readonly seed?: number
}

export interface RunOptions extends ProtocolOptions {
  /** Whether to compute `violations`. By default, it is computed if the scenario starts with at most 1,000 nodes. */
  readonly violations?: boolean
}

/** The result of a finished run. `run FILE` prints this object. */
export interface RunResult {
  readonly lab: string
  readonly steps: number
  /** Virtual time of the last step, in microseconds. */
  readonly time_us: number
  /** A hash of the run. The same scenario gives the same hash on every machine. */
  readonly hash: string
  readonly properties: Readonly<Record<string, 'holds' | 'violated' | 'undecided'>>
  /**
   * The first violation of each invariant (a property of kind `always`), in step order. Step 0 is the initial state.
   * `null` if the steps were not checked: see `RunOptions`.
   */
  readonly violations: readonly { readonly property: string; readonly step: number }[] | null
  /** Work that did not finish, with the reason and the actions that would let it finish. */
  readonly stuck: readonly {
    readonly says: string
    readonly remedy: readonly { readonly do: string; readonly [field: string]: unknown }[]
  }[]
  /** The scenario's expectations and whether each was met. */
  readonly expect: readonly {
    readonly property: string
    readonly outcome: string
    readonly actual: string
    readonly met: boolean
  }[]
  /** The probable mistakes in the functions of a MapReduce job or in a Spark program. Other labs have no such field. */
  readonly warnings?: readonly RunWarning[]
  /** Lab-specific fields, such as Chord's `nodes` and `operations` or MapReduce's `output`. */
  readonly [field: string]: unknown
}

/** A probable mistake in the user's code that shows only when the code runs. */
export interface RunWarning {
  /** The kind of mistake, such as `numericText`. */
  readonly code: string
  /** The line of a Spark program. */
  readonly line?: number
  readonly text: string
}

/** The limits of a search. `check --help` lists the defaults. */
export interface CheckBounds {
  /** The maximum number of steps in each run. */
  readonly depth: number
  readonly states: number
  /** The maximum memory that the search may use, in MB. */
  readonly memory: number
  /** The maximum number of lost messages in each run. */
  readonly losses: number
  readonly duplicates: number
  readonly crashes: number
  /** The maximum number of times that periodic timers fire in each run. */
  readonly rounds: number
  /** The maximum number of timers that fire while messages are still in flight. */
  readonly timeouts: number
  /** In your own protocol, how often each command may run at each node. */
  readonly repeats?: number
}

export interface CheckOptions extends ProtocolOptions, Partial<CheckBounds> {
  /** The name of the invariant to check. By default, all safety invariants and end conditions are checked. */
  readonly property?: string
  /** Whether each action finishes before the next action starts. */
  readonly settle?: boolean
  /** Whether to search without partial-order reduction, which is slower and gives the same verdict. */
  readonly plain?: boolean
}

/** The result of a search. `check FILE` prints this object. */
export interface CheckResult {
  /**
   * `violated`: a run breaks an invariant. `holds`: no run within the bounds on faults and timers breaks an invariant.
   * `bounded`: the search stopped at a `limit`, so the answer is unknown.
   */
  readonly outcome: 'violated' | 'holds' | 'bounded'
  /** The outcome and its bounds in English. */
  readonly summary: string
  readonly bounds: CheckBounds
  /** The number of states that were checked. */
  readonly states: number
  /** The number of steps of the counterexample, or else of the longest run that was checked. */
  readonly depth: number
  /** The name of the violated invariant, or else of the requested invariant. */
  readonly property?: string
  /** The limit that ended a `bounded` search, such as `states`, `depth` or `memory`. */
  readonly limit?: string
  /**
   * Set if the limit is `unchecked`: the search reached no state in which it could check these end conditions or this
   * liveness property. `reason` says why, in English.
   */
  readonly undecided?: { readonly properties: readonly string[]; readonly reason: string }
  /**
   * Set if the search has finished, but a run of your own protocol still had a pending timer when it reached the
   * `timeouts` limit. The search did not check what happens when that timer fires.
   */
  readonly reachedTimeoutLimit?: true
  /** Set if a random run found the violation, and not the exhaustive search. */
  readonly foundByRandomRun?: true
  /** If the search has reached the limit `states`, the number of random runs that found no violation either. */
  readonly randomRuns?: number
  /** For a violation in your own protocol, one or two sentences that say what went wrong. */
  readonly conclusion?: string
  /** Reasons why the check of your own protocol may prove little, for example because no node's state ever changes. */
  readonly warnings?: readonly string[]
  /** Sentences that describe which runs the search covers. */
  readonly rules: readonly string[]
  /** A scenario that reproduces the violation when you pass it to `run` or `record`. */
  readonly counterexample: object | null
}

/** A probable mistake in a scenario that is valid and runs. */
export interface ScenarioWarning {
  /** The kind of mistake, such as `duplicateField`, `nameLikeIdentifier` or `impossibleStart`. */
  readonly code: string
  /** The field, such as `actions[3].node`. */
  readonly path: string
  readonly text: string
}

/** One step of a run. `trace FILE` prints one such object per line. */
export interface TraceStep {
  /** The step number, starting at 1. */
  readonly index: number
  /** Virtual time, in microseconds. */
  readonly time_us: number
  /** The kind of event, such as `message`, `timer`, `command` or `crash`. */
  readonly kind: string
  /** The node at which the event happened. */
  readonly node: NodeName | null
  /** The sender of the message. */
  readonly from: NodeName | null
  /** The message with all its fields. */
  readonly message: { readonly id: number; readonly label: string; readonly [field: string]: unknown } | null
  /** The command that the scenario gave the node. */
  readonly command: unknown
  /** The pseudocode procedure that ran. `line` is the last line that it executed. */
  readonly listing: string | null
  readonly line: string | null
  /** The last condition that was evaluated, with its outcome: `50 ∈ (44, 58) → true`. */
  readonly condition: string | null
  /** A sentence that describes the step. */
  readonly says: string
  /** The fields of the node's state that changed. */
  readonly changes: readonly {
    readonly node: NodeName
    readonly field: string
    readonly before: unknown
    readonly after: unknown
    /**
     * Set if the field is large. `before` and `after` then hold only the entries that differ, by key or by list index.
     */
    readonly partial?: true
  }[]
  /** The messages that the step sent. `arrives_us` is null if the message was lost immediately. */
  readonly sent: readonly {
    readonly id: number
    readonly to: NodeName | undefined
    readonly label: string
    readonly arrives_us: number | null
  }[]
  /** The step that sent the message or set the timer. */
  readonly causedBy: number | null
  /** The label of the milestone at this step. */
  readonly mark: string | null
  /**
   * The milestone's id. A key step refers to this step by giving the id in its `at` field. If the id occurs more than
   * once in the run, append ` #2` to refer to the second occurrence.
   */
  readonly mark_id: string | null
}

/** The key steps and the conclusion of a run in plain text, as the app shows them. */
export interface RunExplanation {
  readonly keySteps: readonly { readonly step: number; readonly label: string; readonly headline: string }[]
  /** The outcome and its cause. */
  readonly conclusion: string
  /**
   * The user's changes and the scenario's faults, each tested by running the scenario again without it. `matters` is
   * true if the outcome then differs. The list is empty if the run is too large to repeat.
   */
  readonly causes: readonly { readonly change: string; readonly matters: boolean }[]
}

/** A finished run with all its steps. */
export interface RecordedRun {
  /** All steps of the run, in order. */
  readonly steps: readonly TraceStep[]
  readonly result: RunResult
  /**
   * Returns the nodes after the given step. Step 0 is the initial state. Throws a RangeError if the run has no such
   * step.
   */
  nodesAfter(step: number): readonly RecordedNode[]
}

export interface RecordedNode {
  readonly node: NodeName
  readonly status: 'up' | 'crashed' | 'stopped'
  /** The node's complete state, as plain data. */
  readonly state: unknown
}

/**
 * A client, key or value in a history. Two scalars are equal only if they are written identically, so 1 differs from
 * "1".
 */
export type Scalar = string | number | boolean

/** One operation in a history of register operations. */
export interface Operation {
  readonly client?: Scalar
  readonly do: 'put' | 'get' | 'cas'
  /** Each key is checked separately. */
  readonly key?: Scalar
  /** For a compare-and-set, the value that the operation expects to replace. */
  readonly expect?: Scalar | null
  /** The value that was written or read. `null` means that a get found no value. */
  readonly value: Scalar | null
  /**
   * `false` means that the operation had no effect. For a compare-and-set, it means that the value differed from
   * `expect`.
   */
  readonly ok?: boolean
  /** `call` and `return` are times in any unit. A `return` of `null` means that the outcome is unknown. */
  readonly call: number
  readonly return: number | null
}

export interface HistoryJudgement {
  /**
   * Whether the history is linearizable. `null` if there is nothing to check or the search reached its limit; `why`
   * gives the reason.
   */
  readonly verdict: boolean | null
  /** The number of operations in the history. */
  readonly operations: number
  readonly why?: string
  /**
   * An order of the operations that explains every result, or a set of operations that no order can explain. `line` is
   * the operation's position in the input, starting at 1.
   */
  readonly witness: readonly (Operation & { readonly line: number })[]
}

/** A file that a teacher wants graded. It may be a zip file. */
export interface HandInFile {
  /** The name, or the path within a folder. */
  readonly name: string
  readonly content: Uint8Array | string
  /** The start of `name`, if the file is part of a whole folder. Like a zip file, such a folder can be a download. */
  readonly folder?: string
}

export interface ItemGrade {
  readonly id: string
  readonly score: number
  readonly max: number
  /** One or two sentences for the student on why the answer earned this score. */
  readonly reason: string
  /** The student's answer in a few words, such as "Node 60" or "Not solved". Absent if there is no answer. */
  readonly answer?: string
  /** Present only for an item without points, whose score cannot tell. */
  readonly correct?: boolean
  /** For a wrong answer, the known mistake. Students who made the same mistake have the same text, whatever their numbers. */
  readonly mistake?: string
  /** The grader could not interpret the answer, or a part of it. `score` counts only what the grader could interpret. */
  readonly undecided?: true
  /** The teacher's comment on the answer. */
  readonly comment?: string
  /** The grader's own result. Present only if the teacher has decided the score. */
  readonly automatic?: { readonly score: number; readonly reason: string; readonly undecided?: true }
}

export interface StudentGrade {
  readonly id: string
  /** The sum of the items' scores and the adjustment. It is never negative. */
  readonly score: number
  readonly max: number
  readonly items: readonly ItemGrade[]
  readonly file: string
  /** The other files that hold the same hand-in. */
  readonly copies?: readonly string[]
  /** Remarks on the file: parts that did not count, such as a `score` field, or that another version wrote it. */
  readonly notes?: readonly string[]
  /** The name in the class list, or else in the file's path. */
  readonly name?: string
  /** The name and number in the file's path, such as "Ada Lee (Moodle 5101)". */
  readonly submitter?: string
  /** The ID in the hand-in. Present only if the teacher counts the hand-in for a student with another ID. */
  readonly typedId?: string
  /** The course platform marks the hand-in as late. This does not change the score. */
  readonly late?: true
  /** The status in Moodle's worksheet, as written. Present only if it is not understood, so it may mean late. */
  readonly status?: string
  /** The points that the teacher has added to the total. They can be negative. */
  readonly adjustment?: { readonly points: number; readonly reason: string }
}

export interface RejectedFile {
  readonly file: string
  readonly reason: string
}

/** A file that does not count, because a later download from Moodle or Canvas has other files of its submitter. */
export interface ReplacedFile {
  readonly file: string
  /** The name and number in the file's path, such as "Ada Lee (Moodle 5101)". */
  readonly submitter: string
  /** The submitter's files in the later download. */
  readonly replacedBy: readonly string[]
}

export interface ClassGrades {
  readonly students: readonly StudentGrade[]
  readonly rejected: readonly RejectedFile[]
  /** Absent if no file was replaced. */
  readonly replaced?: readonly ReplacedFile[]
  /** The hand-ins that count only after the teacher's decision. They are also in `rejected`. Absent if there are none. */
  readonly cases?: readonly {
    readonly kind: 'several-hand-ins' | 'several-ids' | 'other-id' | 'not-listed'
    readonly text: string
    readonly files: readonly string[]
  }[]
  /** The students whose files are all in `rejected`, if a path or a typed ID names them. Absent if there are none. */
  readonly ungraded?: readonly {
    readonly name?: string
    readonly id?: string
    /** A short label, such as "File cannot be read". */
    readonly problem: string
    readonly files: readonly string[]
  }[]
  /** The students of the class list who have no hand-in. Absent without a class list. */
  readonly missing?: readonly { readonly name: string; readonly id?: string; readonly status?: string }[]
  /** One sentence for each decision that no longer applies. Absent if there are none. */
  readonly lapsed?: readonly string[]
  /** For the teacher only: the code tasks whose hidden input is missing or public. Absent if there are none. */
  readonly warnings?: readonly string[]
}

export interface GradeOptions {
  /** The decisions that the grading page has saved, as the content of their file or as an object. */
  readonly decisions?: string | Uint8Array | object
  /** The content of the class list: Moodle's grading worksheet or Canvas's gradebook export. */
  readonly roster?: string | Uint8Array
  /** Receives the number of hand-ins that are graded, and the number of all hand-ins. */
  onProgress?(done: number, total: number): void
  /** Cancels the grading. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal
}
