import { hashEventName } from '../engine/run/eventHash.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import {
  type Fork,
  findEventNamesForOldLink,
  findEventOfOldComparisonLink,
  usesFirstReleaseNumbers,
} from '../upgrade/upgradeLink.ts'

/** The step and the branches of a link, as the link states them. */
interface WrittenLinkPosition<Branch extends Fork> {
  /** The link's format version. Undefined if the link states none. */
  readonly version: number | undefined
  readonly branches: readonly Branch[]
  readonly branch: number
  readonly cursor: number
  readonly event: string | undefined
}

export interface LinkPosition<Branch> {
  readonly branches: readonly Branch[]
  readonly cursor: number
  /** The hash of the event at `cursor`. If the step at `cursor` is another event, the hash decides. */
  readonly event: string | undefined
  /** Whether the link is in an old format, so that the address bar should get today's link. */
  readonly wasUpgraded: boolean
}

/**
 * Reads the position that a link points to in its scenario, which must be ready to run.
 *
 * @param builtIn the name of the scenario, if it is built in.
 */
export async function readLinkPosition<Branch extends Fork>(
  link: WrittenLinkPosition<Branch>,
  scenario: Scenario,
  builtIn: string | undefined,
): Promise<LinkPosition<Branch>> {
  const wasUpgraded = usesFirstReleaseNumbers(link.version)
  const named = wasUpgraded ? await findEventNamesForOldLink(link, builtIn, scenario) : undefined
  const event = named ? named.event && hashEventName(named.event) : link.event
  return { branches: (named ?? link).branches, cursor: link.cursor, event, wasUpgraded }
}

/**
 * Reads the position of a link to Chord's variant comparison page. If `event` is set, it is the hash of the event to
 * show, and replaces `position`.
 */
export async function readComparisonLinkPosition(
  { version, cursor }: Pick<WrittenLinkPosition<Fork>, 'version' | 'cursor'>,
  builtIn: string,
): Promise<{ readonly position: number; readonly event?: string }> {
  const name = usesFirstReleaseNumbers(version) ? await findEventOfOldComparisonLink(builtIn, cursor) : undefined
  return { position: cursor, ...(name && { event: hashEventName(name) }) }
}
