import type { Address } from '../kernel/role.ts'
import type { Action } from '../scenario/scenario.ts'

/** The scripted actions of one node, which performs them in order. */
interface Part {
  /** Undefined for an environment action, which forms a sequence of its own. */
  readonly node: Address | undefined
  readonly actions: readonly Action[]
}

/** Actions that affect nodes or the network regardless of what the nodes are doing. */
const TO_THE_WORLD = ['crash', 'fail', 'recover', 'partition', 'heal', 'advance']

/** The actions available to the model checker: each scripted action once, and each `may` action any number of times. */
export class Script {
  readonly parts: readonly Part[]
  readonly may: readonly Action[]
  /** Every node that exists or that an action may create. */
  readonly addresses: readonly Address[]

  /**
   * @param existingNodes The nodes that exist at the start of the search.
   * @param nodesOf Returns the nodes that an action applies to.
   */
  constructor(
    planned: readonly Action[],
    may: readonly Action[],
    here: readonly Address[],
    nodesOf: (action: Action) => readonly Address[],
  ) {
    const parts: { node: Address | undefined; actions: Action[] }[] = []
    for (const action of planned) {
      const [node] = TO_THE_WORLD.includes(action.do) ? [] : nodesOf(action)
      const part = node === undefined ? undefined : parts.find((one) => one.node === node)
      if (part === undefined) parts.push({ node, actions: [action] })
      else part.actions.push(action)
    }
    this.parts = parts
    const addresses = [...new Set([...here, ...[...planned, ...may].flatMap(nodesOf)])]
    this.addresses = addresses
    // An action for all nodes becomes a separate action for each node.
    this.may = may.flatMap((action) =>
      action.node === 'all' ? addresses.map((node) => ({ ...action, node })) : [action],
    )
  }
}
