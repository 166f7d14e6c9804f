import type { RegisterOperation } from './registerOperation.ts'
import { ValueDemand } from './valueDemand.ts'

/** Places of the list that may be looked at for each configuration of the bound: it bounds time and memory. */
const LOOKS_EACH = 64
/** Configurations between two words to who watches: some milliseconds. */
const BETWEEN_WORDS = 4096

/** A choice that the search has made. Its alternatives are found when they are wanted: there may be many. */
interface Choice {
  /** The register's value before the choice. */
  readonly value: string | null
  readonly furthest: number
  /** How long `order` was before the choice. */
  readonly length: number
  /** The place that was tried last; the list's head before the first. */
  place: number
  /** The earliest return of the places up to it. */
  earliest: number
}

/**
 * Looks for an order of the operations on one register that explains every answer: the search of Wing and Gong
 * (1993) with Lowe's memory of configurations (2017). What changes nothing is put into the order as soon as it
 * fits, because it fits no better later; so the search branches on puts alone. Of these, one whose value nobody will
 * see comes right before another one, and none replaces a value that is still to be seen and cannot come back.
 */
export class RegisterSearch {
  /** The order that was found, as indices of the operations. */
  readonly order: number[] = []
  /** What was called later than this had no part in any attempt that failed. */
  blocked = Number.NEGATIVE_INFINITY
  #tried = 1
  #looked = 0
  readonly #operations: readonly RegisterOperation[]
  readonly #bound: number
  readonly #seen = new Set<string>()
  /** The same order, as places in the list. */
  readonly #places: number[] = []
  /** The operations that are not in the order yet, by their calls: a doubly linked list with its head at the end. */
  readonly #next: number[]
  readonly #previous: number[]
  readonly #byCall: readonly number[]
  readonly #head: number
  /** Of the operations that are not in the order yet. */
  readonly #demand: ValueDemand
  #required: number

  /** @param bound How many configurations, of some dozens of operations each, are tried before the search gives up. */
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

  /** What the search has cost, in configurations; at least one. */
  get spent(): number {
    return Math.max(this.#tried, Math.ceil(this.#looked / LOOKS_EACH))
  }

  /** True when there is such an order, false when there is none, undefined when the bound was reached. */
  run(watch?: (spent: number) => void): boolean | undefined {
    const choices: Choice[] = []
    const absorbed = this.#absorb(null, -1)
    if (this.#required === 0) return true
    choices.push(this.#choice(null, absorbed, 0))
    while (choices.length > 0) {
      if (this.#isOverspent()) return undefined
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
      if (this.#isOverspent()) return undefined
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

  #isOverspent(): boolean {
    return this.#looked > LOOKS_EACH * this.#bound
  }

  #at(place: number): RegisterOperation {
    return this.#operations[this.#byCall[place] as number] as RegisterOperation
  }

  #choice(value: string | null, furthest: number, length: number): Choice {
    return { value, furthest, length, place: this.#head, earliest: Number.POSITIVE_INFINITY }
  }

  /**
   * The next operation that can take effect where a choice is open: called before every return that is still to be
   * explained. The list must be as it was when the choice was made.
   */
  #nextCandidate(choice: Choice): number | undefined {
    for (;;) {
      const place = this.#next[choice.place] as number
      if (place === this.#head) return undefined
      const one = this.#at(place)
      if (one.call > choice.earliest) return undefined
      this.#looked++
      choice.place = place
      choice.earliest = Math.min(choice.earliest, one.return ?? Number.POSITIVE_INFINITY)
      if (changes(one, choice.value) && !this.#isIdle(one)) return place
    }
  }

  /** Whether an operation is a put that perhaps never was, and whose value nobody will see: it needs no place. */
  #isIdle(one: RegisterOperation): boolean {
    return one.return === null && one.do === 'put' && !this.#demand.isWanted(one.value)
  }

  /** Puts everything into the order that fits now and changes nothing. Returns the furthest place taken. */
  #absorb(value: string | null, from: number): number {
    return this.#takeAll((one) => observes(one, value), from)
  }

  /** Puts whose values nobody will see take effect right before the next put: it hides them, and nowhere do they fit better. */
  #takeUnseen(next: number, from: number): number {
    return this.#takeAll(
      (one, place) => place !== next && one.do === 'put' && one.return !== null && !this.#demand.isWanted(one.value),
      from,
    )
  }

  /** Puts into the order what fits, and what fits once that is there. Returns the furthest place taken. */
  #takeAll(fits: (one: RegisterOperation, place: number) => boolean, from: number): number {
    let furthest = from
    while (!this.#isOverspent()) {
      const fitting = this.#fitting(fits)
      if (fitting.length === 0) return furthest
      for (const place of fitting) {
        this.#take(place)
        furthest = Math.max(furthest, place)
      }
    }
    return furthest
  }

  /** Places that fit, of operations that were called before every return that is still to be explained. */
  #fitting(fits: (one: RegisterOperation, place: number) => boolean): number[] {
    const places: number[] = []
    let earliest = Number.POSITIVE_INFINITY
    for (let place = this.#next[this.#head] as number; place !== this.#head; place = this.#next[place] as number) {
      const one = this.#at(place)
      if (one.call > earliest) break
      this.#looked++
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
    this.#places.push(place)
    this.order.push(this.#byCall[place] as number)
  }

  /** Takes operations out of the order again, back to its first `length`, in the reverse of how they came. */
  #undo(length: number): void {
    while (this.order.length > length) {
      this.order.pop()
      const place = this.#places.pop() as number
      this.#next[this.#previous[place] as number] = place
      this.#previous[this.#next[place] as number] = place
      this.#demand.add(this.#at(place))
      if (this.#at(place).return !== null) this.#required++
    }
  }

  /** Names what is in the order: all up to the furthest place but those that are left, and the value if it is wanted. */
  #configuration(value: string | null, furthest: number): string {
    const left: number[] = []
    for (let place = this.#next[this.#head] as number; place < furthest; place = this.#next[place] as number) {
      left.push(place)
    }
    this.#looked += left.length
    const wanted = !this.#demand.isWanted(value) ? '-' : value === null ? '' : `=${value}`
    return `${furthest}|${left.join(',')}|${wanted}`
  }
}

/** An answer that nobody got says nothing. */
function saysSomething({ do: verb, return: end }: RegisterOperation): boolean {
  return end !== null || verb !== 'get'
}

/** Whether an operation fits a register with this value and leaves it as it is. */
function observes(one: RegisterOperation, value: string | null): boolean {
  if (one.do === 'get') return one.value === value
  return one.do === 'cas' && one.ok === false && one.expect !== value
}

/** Whether an operation can take effect on a register with this value. */
function changes(one: RegisterOperation, value: string | null): boolean {
  return one.do === 'put' || (one.do === 'cas' && one.ok !== false && one.expect === value)
}
