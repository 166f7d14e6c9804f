import type { ActivePseudocodeMutations, MutablePseudocodeLine } from '../../engine/scenario/codeMutations.ts'

/** The lines of the Mesos pseudocode that a scenario can disable or replace. */
export const mesosMutations: readonly MutablePseudocodeLine[] = [
  { line: 'register.agent', instead: { twice: 'master: count the resources twice' } },
  { line: 'accept.book', canDisable: true },
  { line: 'decline.back', canDisable: true },
  { line: 'decline.filter', instead: { forever: 'never offer them to f again' } },
  { line: 'status.free', canDisable: true },
  { line: 'update.requeue', canDisable: true },
  { line: 'rescind.back', canDisable: true },
]

/**
 * One flag for each pseudocode line that a scenario can disable or replace. The message handlers read the flags to
 * decide whether to run the original line.
 */
export type MesosMutationFlags = Readonly<
  Record<
    | 'countsTwice'
    | 'recordsAllocations'
    | 'freesDeclined'
    | 'endsFilters'
    | 'freesEndedTasks'
    | 'requeuesLostTasks'
    | 'rescindsOffers',
    boolean
  >
>

export const mesosMutationFlagsOf = (code: ActivePseudocodeMutations): MesosMutationFlags => ({
  countsTwice: code.formOf('register.agent') === 'twice',
  recordsAllocations: code.has('accept.book'),
  freesDeclined: code.has('decline.back'),
  endsFilters: code.formOf('decline.filter') !== 'forever',
  freesEndedTasks: code.has('status.free'),
  requeuesLostTasks: code.has('update.requeue'),
  rescindsOffers: code.has('rescind.back'),
})
