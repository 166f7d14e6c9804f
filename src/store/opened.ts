import type { Frame } from '../engine/record/frame.ts'
import type { Recording } from '../engine/record/recording.ts'
import type { Procedure } from '../engine/run/protocol.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import type { AnyProtocol } from '../protocols/registry.ts'
import type { BranchId, BranchTree } from './branches.ts'

/** Where the scenario came from: a built-in file by its name, or the user's own. */
export type Source = { readonly builtIn: string } | { readonly builtIn: undefined }

/** One scenario, its branches, and the step that is looked at. */
export interface Snapshot {
  readonly source: Source
  readonly protocol: AnyProtocol
  readonly scenario: Scenario
  readonly tree: BranchTree
  readonly branch: BranchId
  readonly cursor: number
}

/** What a session shows. */
export interface Opened extends Snapshot {
  readonly listing: readonly Procedure[]
  readonly recording: Recording<unknown>
  /** Number of steps recorded so far. */
  readonly length: number
  /** Whether recording goes on. */
  readonly recordingOn: boolean
  readonly frame: Frame<unknown>
}

/** The name of the built-in scenario that is open, or that the open scenario was edited from. */
export const builtInNameOf = ({ source, scenario }: Snapshot): string | undefined => source.builtIn ?? scenario.basedOn
