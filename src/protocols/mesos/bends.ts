import type { Bend, Code } from '../../engine/scenario/bends.ts'

/** The lines of the Mesos listing that a scenario can disable or replace. */
export const bends: readonly Bend[] = [
  { line: 'register.agent', instead: { twice: 'master: count the resources twice' } },
  { line: 'accept.book', canGo: true },
  { line: 'decline.back', canGo: true },
  { line: 'decline.filter', instead: { forever: 'never offer them to f again' } },
  { line: 'status.free', canGo: true },
  { line: 'update.requeue', canGo: true },
  { line: 'rescind.back', canGo: true },
]

/** The behavior that remains after a scenario's mutations, as flags that the roles read. */
export interface Lines {
  readonly countsTwice: boolean
  readonly books: boolean
  readonly takesBack: boolean
  readonly endsFilters: boolean
  readonly frees: boolean
  readonly requeues: boolean
  readonly rescinds: boolean
}

export const linesOf = (code: Code): Lines => ({
  countsTwice: code.formOf('register.agent') === 'twice',
  books: code.has('accept.book'),
  takesBack: code.has('decline.back'),
  endsFilters: code.formOf('decline.filter') !== 'forever',
  frees: code.has('status.free'),
  requeues: code.has('update.requeue'),
  rescinds: code.has('rescind.back'),
})
