import { UserCodeError } from '../scenario/userCodeError.ts'
import type { ModelCheckTrace } from './modelCheckResult.ts'
import type { ModelCheckTransition } from './successorGenerator.ts'

/** The user's code has failed during a search. The last transition of the trace causes the error. */
export class SearchCodeError<M = unknown, T = unknown> extends UserCodeError {
  readonly trace: ModelCheckTrace<M, T>

  constructor(error: UserCodeError, trace: ModelCheckTrace<M, T>) {
    super(error.reason, error)
    this.trace = trace
  }
}

/** A `SearchCodeError` whose trace has been converted for the command line and the library. */
export class ReplayableCodeError extends UserCodeError {
  /** The steps after the start of the nodes, one sentence each. */
  readonly steps: readonly string[]
  /** The run as a scenario document. */
  readonly counterexample: object

  constructor(error: UserCodeError, steps: readonly string[], counterexample: object) {
    super(error.reason, error)
    this.steps = steps
    this.counterexample = counterexample
  }
}

/** Describes a transition without running it, which the narration of a step would have to do. */
export function describeTransition<M, T>(
  transition: ModelCheckTransition<M, T>,
  label: (message: M) => string,
): string {
  switch (transition.do) {
    case 'start':
      return 'The nodes start.'
    case 'fire':
      return `The timer "${(transition.timer as { kind: string }).kind}" fires at ${transition.node}.`
    case 'act': {
      const { do: verb, node, name } = transition.action
      if (verb === 'command') return `${node} runs the command "${String(name)}".`
      if (node !== undefined) return `${node} ${verb === 'crash' ? 'crashes' : 'recovers'}.`
      return verb === 'heal' ? 'The network partition heals.' : 'The network is partitioned.'
    }
    default: {
      const message = `"${label(transition.message)}" from ${transition.from}`
      if (transition.do === 'deliver') return `${transition.to} receives ${message}.`
      return `The network ${transition.do === 'drop' ? 'loses' : 'duplicates'} ${message} to ${transition.to}.`
    }
  }
}
