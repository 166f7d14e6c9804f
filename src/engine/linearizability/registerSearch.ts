import { createArray } from '../text/collections.ts'
import type { RegisterOperation } from './registerOperation.ts'
import { RemainingReadsAndWritesByValue } from './valueUsage.ts'

/**
 * The average number of operations that the search may scan per search state. Limiting only the number of states would
 * not limit the time, because one state can require scanning many operations.
 */
const MAX_VISITS_PER_STATE = 64
/** Progress is reported each time that this many search states have been tried, which is every few milliseconds. */
const PROGRESS_INTERVAL_STATES = 4096

/** A branching point of the search. Its alternatives are found lazily, because there may be many. */
interface ChoicePoint {
  /** The register's value before the choice. */
  readonly value: string | null
  /** The highest list position among the operations that are already linearized. */
  readonly furthest: number
  /** How many operations were linearized before the choice. Backtracking undoes all operations after these. */
  readonly length: number
  /** The position, in the list of remaining operations, of the alternative tried last. Initially the list's head. */
  place: number
  /**
   * The earliest return time among the operations tried so far. An operation that was called after this time cannot be
   * linearized next.
   */
  earliest: number
}

/**
 * Searches for a linearization of the operations on one register. This is the algorithm of Wing and Gong (1993) with
 * Lowe's cache of visited configurations (2017). Three rules reduce the search.
 *
 * First, a read is linearized as soon as the register holds its value, because delaying it never helps. So the search
 * branches only on writes.
 *
 * Second, a put whose value is never read is placed directly before another put, which overwrites it.
 *
 * Third, a value is never overwritten if a remaining operation must read it and none can write it again.
 */
export class LinearizationSearch {
  /** The linearization that was found, as indices of the operations. */
  readonly order: number[] = []
  /**
   * If the search fails, the violation lies among the operations that were called by this time. Later operations can be
   * ignored when the history is shrunk.
   */
  blocked = Number.NEGATIVE_INFINITY
  #tried = 1
  #visited = 0
  readonly #operations: readonly RegisterOperation[]
  readonly #bound: number
  readonly #seen = new Set<string>()
  /** The operations linearized so far. Each entry is an index into the list of operations sorted by call time. */
  readonly #positions: number[] = []
  /**
   * `#next` and `#previous` form a doubly linked list of the operations that are not yet linearized, sorted by call
   * time. The last entry of each array is the list's head and stands for no operation.
   */
  readonly #next: number[]
  readonly #previous: number[]
  readonly #byCall: readonly number[]
  readonly #head: number
  /** The values that the remaining operations read and write. */
  readonly #demand: RemainingReadsAndWritesByValue
  #remainingCompleted: number

  /**
   * @param bound The maximum number of search states. The search also gives up if it visits more than `bound *
   * MAX_VISITS_PER_STATE` operations.
   */
  constructor(operations: readonly RegisterOperation[], bound: number) {
    this.#operations = operations
    this.#bound = bound
    this.#demand = new RemainingReadsAndWritesByValue(operations.filter(isRelevant))
    this.#byCall = operations
      .map((_, i) => i)
      .filter((i) => isRelevant(operations[i] as RegisterOperation))
      .filter((i) => !this.#isUnreadPendingPut(operations[i] as RegisterOperation))
      .sort((a, b) => (operations[a] as RegisterOperation).call - (operations[b] as RegisterOperation).call)
    const count = this.#byCall.length
    this.#head = count
    this.#next = createArray(count + 1, (i) => (i === count ? 0 : i + 1))
    this.#previous = createArray(count + 1, (i) => (i === 0 ? count : i - 1))
    this.#remainingCompleted = this.#byCall.filter((_, position) => this.#at(position).return !== null).length
  }

  /** The cost of the search so far, in search states. It is at least 1. */
  get spent(): number {
    return Math.max(this.#tried, Math.ceil(this.#visited / MAX_VISITS_PER_STATE))
  }

  /** Returns true if a linearization exists, false if none exists, and undefined if the search reached its limit. */
  run(onProgress?: (spent: number) => void): boolean | undefined {
    const choices: ChoicePoint[] = []
    const absorbed = this.#takeReads(null, -1)
    if (this.#remainingCompleted === 0) return true
    choices.push(this.#choice(null, absorbed, 0))
    while (choices.length > 0) {
      if (this.#isOverBudget()) return undefined
      const choice = choices.at(-1) as ChoicePoint
      const position = this.#nextCandidate(choice)
      if (position === undefined) {
        choices.pop()
        this.#undo(choice.length)
        continue
      }
      const next = this.#at(position)
      if (this.#demand.isLostWith(next, choice.value)) {
        this.blocked = Math.max(this.blocked, this.#demand.lastNeedOf(choice.value))
        continue
      }
      const length = this.order.length
      const { value } = next
      const before = next.do === 'put' ? this.#takeUnreadPuts(position, choice.furthest) : choice.furthest
      this.#take(position)
      const furthest = this.#takeReads(value, Math.max(before, position))
      if (this.#remainingCompleted === 0) return true
      if (this.#isOverBudget()) return undefined
      const configuration = this.#configuration(value, furthest)
      if (this.#seen.has(configuration)) {
        this.#undo(length)
        continue
      }
      if (this.#tried >= this.#bound) return undefined
      this.#tried++
      if (this.#tried % PROGRESS_INTERVAL_STATES === 0) onProgress?.(this.spent)
      this.#seen.add(configuration)
      choices.push(this.#choice(value, furthest, length))
    }
    return false
  }

  #isOverBudget(): boolean {
    return this.#visited > MAX_VISITS_PER_STATE * this.#bound
  }

  #at(position: number): RegisterOperation {
    return this.#operations[this.#byCall[position] as number] as RegisterOperation
  }

  #choice(value: string | null, furthest: number, length: number): ChoicePoint {
    return { value, furthest, length, place: this.#head, earliest: Number.POSITIVE_INFINITY }
  }

  /**
   * Returns the next write to try at a choice point. A write can be linearized next only if no remaining operation
   * returned before the write was called. The caller must first undo all changes to the list since the choice point was
   * created.
   */
  #nextCandidate(choice: ChoicePoint): number | undefined {
    for (;;) {
      const position = this.#next[choice.place] as number
      if (position === this.#head) return undefined
      const operation = this.#at(position)
      if (operation.call > choice.earliest) return undefined
      this.#visited++
      choice.place = position
      choice.earliest = Math.min(choice.earliest, operation.return ?? Number.POSITIVE_INFINITY)
      if (changes(operation, choice.value) && !this.#isUnreadPendingPut(operation)) return position
    }
  }

  /**
   * Whether an operation is a put with an unknown outcome whose value is never read. Such a put need not be linearized.
   */
  #isUnreadPendingPut(operation: RegisterOperation): boolean {
    return operation.return === null && operation.do === 'put' && !this.#demand.isWanted(operation.value)
  }

  /**
   * Linearizes every operation that can come next and only reads the register's current value. Returns the highest list
   * position that is linearized afterward.
   */
  #takeReads(value: string | null, from: number): number {
    return this.#takeAll((operation) => observes(operation, value), from)
  }

  /**
   * Linearizes the completed puts whose values are never read. They are placed directly before the put at position
   * `next`, which overwrites them at once, so they cannot affect any read.
   */
  #takeUnreadPuts(next: number, from: number): number {
    return this.#takeAll(
      (operation, position) =>
        position !== next &&
        operation.do === 'put' &&
        operation.return !== null &&
        !this.#demand.isWanted(operation.value),
      from,
    )
  }

  /**
   * Repeatedly linearizes all eligible operations that satisfy `fits`, until none is left. Returns the highest list
   * position that is linearized afterward.
   */
  #takeAll(fits: (operation: RegisterOperation, position: number) => boolean, from: number): number {
    let furthest = from
    while (!this.#isOverBudget()) {
      const fitting = this.#fitting(fits)
      if (fitting.length === 0) return furthest
      for (const position of fitting) {
        this.#take(position)
        furthest = Math.max(furthest, position)
      }
    }
    return furthest
  }

  /**
   * Returns the positions of the operations that satisfy `fits` and can be linearized next. An operation can be next
   * only if no remaining operation returned before it was called.
   */
  #fitting(fits: (operation: RegisterOperation, position: number) => boolean): number[] {
    const positions: number[] = []
    let earliest = Number.POSITIVE_INFINITY
    for (
      let position = this.#next[this.#head] as number;
      position !== this.#head;
      position = this.#next[position] as number
    ) {
      const operation = this.#at(position)
      if (operation.call > earliest) break
      this.#visited++
      if (fits(operation, position)) positions.push(position)
      if (operation.return !== null) earliest = Math.min(earliest, operation.return)
    }
    this.blocked = Math.max(this.blocked, earliest)
    return positions
  }

  #take(position: number): void {
    const [before, after] = [this.#previous[position] as number, this.#next[position] as number]
    this.#next[before] = after
    this.#previous[after] = before
    this.#demand.remove(this.#at(position))
    if (this.#at(position).return !== null) this.#remainingCompleted--
    this.#positions.push(position)
    this.order.push(this.#byCall[position] as number)
  }

  /** Backtracks: removes operations from `order` in reverse until it has `length` entries. */
  #undo(length: number): void {
    while (this.order.length > length) {
      this.order.pop()
      const position = this.#positions.pop() as number
      this.#next[this.#previous[position] as number] = position
      this.#previous[this.#next[position] as number] = position
      this.#demand.add(this.#at(position))
      if (this.#at(position).return !== null) this.#remainingCompleted++
    }
  }

  /**
   * Returns a cache key that identifies the current search state. The key has three parts: the highest list position
   * that is linearized, the lower positions that are not linearized yet, and the register's value. The value is omitted
   * if no remaining operation depends on it.
   */
  #configuration(value: string | null, furthest: number): string {
    const remaining: number[] = []
    for (
      let position = this.#next[this.#head] as number;
      position < furthest;
      position = this.#next[position] as number
    ) {
      remaining.push(position)
    }
    this.#visited += remaining.length
    const wanted = !this.#demand.isWanted(value) ? '-' : value === null ? '' : `=${value}`
    return `${furthest}|${remaining.join(',')}|${wanted}`
  }
}

/** A get that never returned puts no constraint on the linearization. */
function isRelevant({ do: verb, return: end }: RegisterOperation): boolean {
  return end !== null || verb !== 'get'
}

/** Whether an operation is valid on a register with this value and leaves the value unchanged. */
function observes(operation: RegisterOperation, value: string | null): boolean {
  if (operation.do === 'get') return operation.value === value
  return operation.do === 'cas' && operation.ok === false && operation.expect !== value
}

/** Whether an operation can write to a register that holds this value. */
function changes(operation: RegisterOperation, value: string | null): boolean {
  return operation.do === 'put' || (operation.do === 'cas' && operation.ok !== false && operation.expect === value)
}
