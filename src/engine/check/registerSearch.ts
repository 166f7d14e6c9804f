import type { RegisterOperation } from './registerOperation.ts'
import { ValueDemand } from './valueDemand.ts'

/**
 * The average number of list entries that the search may visit per allowed search state. This limits time and memory.
 */
const LOOKS_EACH = 64
/** The number of search states between two progress reports, which takes a few milliseconds. */
const BETWEEN_WORDS = 4096

/** A branching point of the search. Its alternatives are found lazily, because there may be many. */
interface Choice {
  /** The register's value before the choice. */
  readonly value: string | null
  readonly furthest: number
  /** The length of `order` before the choice. */
  readonly length: number
  /** The list position that was tried last. Initially the head of the list. */
  place: number
  /** The earliest return time among the positions tried so far. */
  earliest: number
}

/**
 * Searches for a linearization of the operations on one register. This is the algorithm of Wing and Gong (1993) with
 * Lowe's cache of visited configurations (2017).
 *
 * An operation that does not change the register is linearized as soon as it is valid, because delaying it never helps.
 * So the search branches only on writes. A put whose value is never read goes directly before another put. No write may
 * replace a value that must still be read and cannot be written again.
 */
export class RegisterSearch {
  /** The linearization that was found, as indices of the operations. */
  readonly order: number[] = []
  /** Operations called after this time played no part in any failed attempt. */
  blocked = Number.NEGATIVE_INFINITY
  #tried = 1
  #visited = 0
  readonly #operations: readonly RegisterOperation[]
  readonly #bound: number
  readonly #seen = new Set<string>()
  /** The same linearization as `order`, as positions in the linked list. */
  readonly #positions: number[] = []
  /**
   * The operations that are not yet linearized, sorted by call time. They form a doubly linked list whose head is the
   * last array entry.
   */
  readonly #next: number[]
  readonly #previous: number[]
  readonly #byCall: readonly number[]
  readonly #head: number
  /** The values that the remaining operations read and write. */
  readonly #demand: ValueDemand
  #required: number

  /** @param bound The maximum number of search states, assuming a few dozen operations per state. */
  constructor(operations: readonly RegisterOperation[], bound: number) {
    this.#operations = operations
    this.#bound = bound
    this.#demand = new ValueDemand(operations.filter(saysSomething))
    this.#byCall = operations
      .map((_, i) => i)
      .filter((i) => saysSomething(operations[i] as RegisterOperation))
      .filter((i) => !this.#isIdle(operations[i] as RegisterOperation))
      .sort((a, b) => (operations[a] as RegisterOperation).call - (operations[b] as RegisterOperation).call)
    const count = this.#byCall.length
    this.#head = count
    this.#next = Array.from({ length: count + 1 }, (_, i) => (i === count ? 0 : i + 1))
    this.#previous = Array.from({ length: count + 1 }, (_, i) => (i === 0 ? count : i - 1))
    this.#required = this.#byCall.filter((_, place) => this.#at(place).return !== null).length
  }

  /** The cost of the search so far, in search states. It is at least 1. */
  get spent(): number {
    return Math.max(this.#tried, Math.ceil(this.#visited / LOOKS_EACH))
  }

  /** Returns true if a linearization exists, false if none exists, and undefined if the search reached its limit. */
  run(watch?: (spent: number) => void): boolean | undefined {
    const choices: Choice[] = []
    const absorbed = this.#absorb(null, -1)
    if (this.#required === 0) return true
    choices.push(this.#choice(null, absorbed, 0))
    while (choices.length > 0) {
      if (this.#isOverBudget()) return undefined
      const choice = choices.at(-1) as Choice
      const place = this.#nextCandidate(choice)
      if (place === undefined) {
        choices.pop()
        this.#undo(choice.length)
        continue
      }
      const next = this.#at(place)
      if (this.#demand.isLostWith(next, choice.value)) {
        this.blocked = Math.max(this.blocked, this.#demand.lastNeedOf(choice.value))
        continue
      }
      const length = this.order.length
      const { value } = next
      const before = next.do === 'put' ? this.#takeUnseen(place, choice.furthest) : choice.furthest
      this.#take(place)
      const furthest = this.#absorb(value, Math.max(before, place))
      if (this.#required === 0) return true
      if (this.#isOverBudget()) return undefined
      const configuration = this.#configuration(value, furthest)
      if (this.#seen.has(configuration)) {
        this.#undo(length)
        continue
      }
      if (this.#tried >= this.#bound) return undefined
      this.#tried++
      if (this.#tried % BETWEEN_WORDS === 0) watch?.(this.spent)
      this.#seen.add(configuration)
      choices.push(this.#choice(value, furthest, length))
    }
    return false
  }

  #isOverBudget(): boolean {
    return this.#visited > LOOKS_EACH * this.#bound
  }

  #at(place: number): RegisterOperation {
    return this.#operations[this.#byCall[place] as number] as RegisterOperation
  }

  #choice(value: string | null, furthest: number, length: number): Choice {
    return { value, furthest, length, place: this.#head, earliest: Number.POSITIVE_INFINITY }
  }

  /**
   * Returns the next write that can take effect at a choice point. It must have been called before every remaining
   * operation returned. The list must be in the same state as when the choice point was created.
   */
  #nextCandidate(choice: Choice): number | undefined {
    for (;;) {
      const place = this.#next[choice.place] as number
      if (place === this.#head) return undefined
      const one = this.#at(place)
      if (one.call > choice.earliest) return undefined
      this.#visited++
      choice.place = place
      choice.earliest = Math.min(choice.earliest, one.return ?? Number.POSITIVE_INFINITY)
      if (changes(one, choice.value) && !this.#isIdle(one)) return place
    }
  }

  /**
   * Whether an operation is a put with an unknown outcome whose value is never read. Such a put need not be linearized.
   */
  #isIdle(one: RegisterOperation): boolean {
    return one.return === null && one.do === 'put' && !this.#demand.isWanted(one.value)
  }

  /**
   * Linearizes every operation that is valid now and does not change the register. Returns the furthest list position
   * taken.
   */
  #absorb(value: string | null, from: number): number {
    return this.#takeAll((one) => observes(one, value), from)
  }

  /**
   * Linearizes the puts whose values are never read directly before the next put. That put overwrites them, so no other
   * position is better.
   */
  #takeUnseen(next: number, from: number): number {
    return this.#takeAll(
      (one, place) => place !== next && one.do === 'put' && one.return !== null && !this.#demand.isWanted(one.value),
      from,
    )
  }

  /**
   * Repeatedly linearizes all eligible operations that satisfy `fits`, until none is left. Returns the furthest list
   * position taken.
   */
  #takeAll(fits: (one: RegisterOperation, place: number) => boolean, from: number): number {
    let furthest = from
    while (!this.#isOverBudget()) {
      const fitting = this.#fitting(fits)
      if (fitting.length === 0) return furthest
      for (const place of fitting) {
        this.#take(place)
        furthest = Math.max(furthest, place)
      }
    }
    return furthest
  }

  /**
   * Returns the positions of the operations that satisfy `fits` and were called before every remaining operation
   * returned.
   */
  #fitting(fits: (one: RegisterOperation, place: number) => boolean): number[] {
    const places: number[] = []
    let earliest = Number.POSITIVE_INFINITY
    for (let place = this.#next[this.#head] as number; place !== this.#head; place = this.#next[place] as number) {
      const one = this.#at(place)
      if (one.call > earliest) break
      this.#visited++
      if (fits(one, place)) places.push(place)
      if (one.return !== null) earliest = Math.min(earliest, one.return)
    }
    this.blocked = Math.max(this.blocked, earliest)
    return places
  }

  #take(place: number): void {
    const [before, after] = [this.#previous[place] as number, this.#next[place] as number]
    this.#next[before] = after
    this.#previous[after] = before
    this.#demand.remove(this.#at(place))
    if (this.#at(place).return !== null) this.#required--
    this.#positions.push(place)
    this.order.push(this.#byCall[place] as number)
  }

  /** Backtracks: removes operations from `order` in reverse until it has `length` entries. */
  #undo(length: number): void {
    while (this.order.length > length) {
      this.order.pop()
      const place = this.#positions.pop() as number
      this.#next[this.#previous[place] as number] = place
      this.#previous[this.#next[place] as number] = place
      this.#demand.add(this.#at(place))
      if (this.#at(place).return !== null) this.#required++
    }
  }

  /**
   * Returns the cache key of the current configuration: the furthest position taken, the remaining positions before it,
   * and the register's value if a remaining operation depends on it.
   */
  #configuration(value: string | null, furthest: number): string {
    const left: number[] = []
    for (let place = this.#next[this.#head] as number; place < furthest; place = this.#next[place] as number) {
      left.push(place)
    }
    this.#visited += left.length
    const wanted = !this.#demand.isWanted(value) ? '-' : value === null ? '' : `=${value}`
    return `${furthest}|${left.join(',')}|${wanted}`
  }
}

/** A get that never returned puts no constraint on the linearization. */
function saysSomething({ do: verb, return: end }: RegisterOperation): boolean {
  return end !== null || verb !== 'get'
}

/** Whether an operation is valid on a register with this value and leaves the value unchanged. */
function observes(one: RegisterOperation, value: string | null): boolean {
  if (one.do === 'get') return one.value === value
  return one.do === 'cas' && one.ok === false && one.expect !== value
}

/** Whether an operation can write to a register that holds this value. */
function changes(one: RegisterOperation, value: string | null): boolean {
  return one.do === 'put' || (one.do === 'cas' && one.ok !== false && one.expect === value)
}
