/**
 * The status of a liveness property in a state. `waiting` means that the property is false now, but might become true
 * through events that the search does not try, such as further timer events.
 */
export type LivenessStatus = 'true' | 'false' | 'waiting'

const NO_EDGE = -1

/**
 * A graph of the transitions that leave states in which a liveness property is false. It is used to find out whether
 * the property can stay false forever. Checking only the final states is not enough, because a run can also loop in a
 * cycle.
 */
export class LivenessGraph {
  readonly #statuses: LivenessStatus[] = []
  /** The edges into each state form a linked list, which starts at `#firstEdge[state]` and follows `#nextEdge`. */
  readonly #firstEdge: number[] = []
  readonly #nextEdge: number[] = []
  readonly #source: number[] = []

  /** States are numbered in the order in which they are added. */
  addState(status: LivenessStatus): void {
    this.#statuses.push(status)
    this.#firstEdge.push(NO_EDGE)
  }

  statusOf(state: number): LivenessStatus | undefined {
    return this.#statuses[state]
  }

  addEdge(from: number, to: number): void {
    this.#nextEdge.push(this.#firstEdge[to] as number)
    this.#firstEdge[to] = this.#source.push(from) - 1
  }

  setStatus(state: number, status: LivenessStatus): void {
    this.#statuses[state] = status
  }

  /** Returns the states that cannot reach any state whose status is in `goals`. The result is in ascending order. */
  findTrapped(goals: readonly LivenessStatus[]): number[] {
    const reachesGoal = new Uint8Array(this.#statuses.length)
    const stack: number[] = []
    const mark = (state: number) => {
      if (reachesGoal[state] === 0) stack.push(state)
      reachesGoal[state] = 1
    }
    for (const [state, status] of this.#statuses.entries()) if (goals.includes(status)) mark(state)
    for (let state = stack.pop(); state !== undefined; state = stack.pop())
      for (let edge = this.#firstEdge[state] as number; edge !== NO_EDGE; edge = this.#nextEdge[edge] as number)
        mark(this.#source[edge] as number)
    const trapped: number[] = []
    for (let state = reachesGoal.indexOf(0); state >= 0; state = reachesGoal.indexOf(0, state + 1)) trapped.push(state)
    return trapped
  }
}
