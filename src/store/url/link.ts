import { eventHashOfStep, isEventHash } from '../../engine/run/eventHash.ts'
import type { EventTraceOfRun } from '../../engine/run/stableNamesOfSteps.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { MAX_SCENARIO_CHARACTERS } from '../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { isNotUndefined, withoutItems } from '../../engine/text/collections.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { readScenarioDocument } from '../../loading/readScenario.ts'
import { hasSameKeyStepsAsBuiltIn } from '../loading/builtInScenarios.ts'
import type { SteppingMode } from '../player/stops.ts'
import type { BranchDefinition, BranchId } from '../session/branchTree.ts'
import type { ScenarioSource } from '../session/openRun.ts'
import { areBranchesWithinSizeLimits, isIntegerUpTo, parseBranchDefinitionsInLink } from './branchValidation.ts'
import { moveSpeakerNotesToTab, withSpeakerNotesOfTab } from './speakerNotesOfTab.ts'
import { compressForUrl, decompressFromUrl } from './urlCompression.ts'

/** The maximum length of a link that is written or read, in characters. */
export const MAX_LINK_LENGTH = 200_000

/**
 * A scenario with more characters than this is unlikely to fit into a link, and compressing it would block the page.
 */
const MAX_PACKED_LENGTH = 2_000_000

/** The format version of the compressed data in links. */
const VERSION = 2

/** The final URL segment for each stepping mode. */
const STEPPING_MODE_SEGMENTS: Readonly<Record<SteppingMode, string>> = { keySteps: 'key-steps', events: 'all-messages' }

/**
 * The scenario that a link opens: the lab's first scenario, a named built-in scenario, or a scenario embedded in the
 * link.
 */
type LinkedScenario =
  | { readonly kind: 'first' }
  | { readonly kind: 'builtIn'; readonly name: string }
  | { readonly kind: 'own'; readonly scenario: Scenario }

/**
 * The contents of a link. Its path is `/LAB/SCENARIO/STEP`, optionally followed by `/EVENT` (an event hash) or
 * `/BRANCHES` (compressed data that also contains the event hash). `/in-LAYER`, a stepping mode and
 * `/clocks-SETTINGS` may follow.
 */
export interface ParsedLink {
  /** Undefined for the empty link. */
  readonly lab: string | undefined
  readonly scenario: LinkedScenario
  readonly cursor: number
  /**
   * The hash of the name of the event at `cursor`. With it, the event can be found even if its step number has changed
   * since the link was created.
   */
  readonly event: string | undefined
  readonly branches: readonly BranchDefinition[]
  readonly branch: BranchId
  /** The link's format version, if it states one. `readLinkPosition` needs it to find the step. */
  readonly version: number | undefined
  /** In a run that combines several systems, the id of the system (layer) to show. */
  readonly layer?: string
  /** The stepping mode, if the link names one. */
  readonly pace?: SteppingMode
  /** The settings of the logical time diagram (`ViewState.logicalTime`). */
  readonly logicalTime?: string
}

/** The reason that a link cannot be opened, as text for a notice. */
export interface LinkError {
  readonly kind: 'truncated' | 'newer' | 'invalid' | 'tooLarge'
  readonly title: string
  readonly lines: readonly string[]
  /** The scenario in the link, if it is invalid or its code throws an error. */
  readonly document?: unknown
}

export type LinkParseResult =
  { readonly ok: true; readonly link: ParsedLink } | { readonly ok: false; readonly problem: LinkError }

/** The parts of a session that are stored in a link. */
export interface SessionStateInLink {
  readonly source: ScenarioSource
  readonly scenario: Scenario
  readonly tree: { readonly branches: readonly { readonly origin: BranchDefinition | undefined }[] }
  readonly branch: BranchId
  readonly cursor: number
  /** The run that contains the step. If omitted, the link has a step number but no event hash. */
  readonly recording?: EventTraceOfRun
}

/** Returns the URL path for a session state, or undefined if the scenario or the branches are too large for a link. */
export function formatLink(
  session: SessionStateInLink,
  layer?: string,
  pace?: SteppingMode,
  logicalTime?: string,
): string | undefined {
  const { source, scenario, tree, branch, cursor, recording } = session
  const name = source.builtIn ?? packedScenario(scenario)
  if (name === undefined) return undefined
  const origins = tree.branches.flatMap(({ origin }) => origin ?? [])
  if (!areBranchesWithinSizeLimits(scenario, origins)) return undefined
  const event = recording && eventHashOfStep(recording, cursor)
  const rest = origins.length === 0 ? event : compressForUrl({ v: VERSION, branches: origins, current: branch, event })
  const parts = [
    scenario.lab,
    name,
    cursor,
    rest,
    layer && `in-${layer}`,
    pace && STEPPING_MODE_SEGMENTS[pace],
    logicalTime,
  ]
  const path = `/${parts.filter(isNotUndefined).join('/')}`
  return path.length <= MAX_LINK_LENGTH ? path : undefined
}

/** Returns the URL path that opens a scenario at its start. `builtIn` is the scenario's name if it is built in. */
export const formatLinkToScenarioStart = (
  scenario: Scenario,
  builtIn?: string,
  pace?: SteppingMode,
): string | undefined =>
  formatLink({ source: { builtIn }, scenario, tree: { branches: [] }, branch: 0, cursor: 0 }, undefined, pace)

/**
 * Parses the URL path of a link. Links are untrusted input, so any defect is returned as a `LinkError`. The protocol of
 * the link's lab must already be loaded.
 *
 * Only the structure of the branches is checked here. `resolveLink` validates their actions once the scenario is
 * loaded.
 */
export function parseLink(path: string): LinkParseResult {
  try {
    if (path.length > MAX_LINK_LENGTH) {
      const found = formatWithSeparators(path.length)
      reject('tooLarge', `The link has ${found} characters, but the limit is ${formatWithSeparators(MAX_LINK_LENGTH)}.`)
    }
    const [, view = path, logicalTime] = /^((?:\/[^/]*){3,6})\/(clocks-[a-z\d-]{1,999})$/.exec(path) ?? []
    const [, place = view, mode] = /^((?:\/[^/]*){3,5})\/(key-steps|all-messages)$/.exec(view) ?? []
    const [, run = place, layer] = /^((?:\/[^/]*){3,4})\/in-([a-z]{1,20})$/.exec(place) ?? []

    const pace = mode === STEPPING_MODE_SEGMENTS.keySteps ? 'keySteps' : 'events'
    return {
      ok: true,
      link: {
        ...parseRunPath(run),
        ...(layer && { layer }),
        ...(mode && { pace }),
        ...(logicalTime && { logicalTime }),
      },
    }
  } catch (error) {
    return { ok: false, problem: error instanceof LinkParseException ? error.problem : createLinkError('invalid') }
  }
}

class LinkParseException extends Error {
  readonly problem: LinkError

  constructor(found: LinkError) {
    super(found.title)
    this.problem = found
  }
}

/** Stops parsing the link. `parseLink` catches the exception and returns its error. */
function reject(kind: LinkError['kind'], ...lines: readonly string[]): never {
  throw new LinkParseException(createLinkError(kind, ...lines))
}

const EMPTY_LINK: ParsedLink = {
  lab: undefined,
  scenario: { kind: 'first' },
  cursor: 0,
  event: undefined,
  branches: [],
  branch: 0,
  version: undefined,
}

/** Parses a path without its layer and stepping mode. Throws a `LinkParseException` if the path is invalid. */
function parseRunPath(path: string): ParsedLink {
  const [before, lab, name, step, last, ...rest] = path.split('/')
  if (before !== '' || path.includes('//') || rest.length > 0)
    reject('invalid', 'The link does not point to a page of Clusterscope.')
  if (!lab) return EMPTY_LINK
  if (!/^[a-z][a-z0-9-]{0,39}$/.test(lab)) reject('invalid', 'The topic in the link is invalid.')
  if (!name) return { ...EMPTY_LINK, lab }
  const { scenario, version } = readScenario(lab, name)
  if (step && !/^\d{1,9}$/.test(step)) reject('invalid', 'The step in the link is not a number.')
  const link = { ...EMPTY_LINK, lab, scenario, cursor: Number(step ?? 0) }
  if (!last) return { ...link, version }
  return isEventHash(last) ? { ...link, event: last, version: VERSION } : { ...link, ...readBranches(last) }
}

/** Parses the scenario segment of a link. */
function readScenario(lab: string, name: string): { scenario: LinkedScenario; version?: number } {
  const packed = /^~(.*)$/.exec(name)?.[1]
  if (packed === undefined) {
    if (!/^[a-z0-9][a-z0-9-]{0,99}$/i.test(name)) reject('invalid', 'The scenario name in the link is invalid.')
    return { scenario: { kind: 'builtIn', name } }
  }
  const { scenario, v } = readPacked(packed, 'scenario', ['scenario'])
  if (isObject(scenario) && typeof scenario.lab === 'string' && scenario.lab !== lab)
    reject('invalid', `The link is for the topic “${lab}”, but its scenario belongs to another topic.`)
  const checked = readScenarioDocument(withSpeakerNotesOfTab(scenario))
  if (!checked.ok) {
    if (checked.errors.some(({ code }) => code === 'newerVersion')) reject('newer')
    throw new LinkParseException({
      ...createLinkError('invalid', ...formatErrorLines(checked.errors)),
      document: scenario,
    })
  }
  return { scenario: { kind: 'own', scenario: checked.scenario }, version: v }
}

function readBranches(packed: string): Pick<ParsedLink, 'branches' | 'branch' | 'event' | 'version'> {
  const { v, branches, current, event } = readPacked(packed, 'branches', ['branches', 'current'], ['event'])
  const origins = parseBranchDefinitionsInLink(branches)
  if (typeof origins === 'string') reject('invalid', origins)
  if (!isIntegerUpTo(current, origins.length))
    reject('invalid', 'The link points to a run, but that run is missing from the link.')
  return {
    branches: origins,
    branch: current,
    event: typeof event === 'string' && isEventHash(event) ? event : undefined,
    version: v,
  }
}

/**
 * Decompresses a link segment. Throws a `LinkParseException` unless it has a known version `v`, all `fields`, and no
 * other fields except `optional` ones.
 */
function readPacked(
  packed: string,
  part: string,
  fields: readonly string[],
  optional: readonly string[] = [],
): Record<string, unknown> & { readonly v: number } {
  const unpacked = decompressFromUrl(packed, MAX_SCENARIO_CHARACTERS)
  if (!unpacked.ok) {
    const messages = {
      truncated: `Part of the link (the ${part}) is incomplete.`,
      invalid: `Part of the link (the ${part}) is damaged.`,
      tooLarge: `Part of the link (the ${part}) holds more than ${MAX_SCENARIO_CHARACTERS / 1e6} million characters of data, which is too much.`,
    } as const
    reject(unpacked.reason, messages[unpacked.reason])
  }
  const { value } = unpacked
  if (!isObject(value)) reject('invalid')
  if (typeof value.v === 'number' && value.v > VERSION) reject('newer')
  const requiredFields = withoutItems(Object.keys(value), optional)
  if ((value.v !== 1 && value.v !== VERSION) || requiredFields.sort().join() !== ['v', ...fields].sort().join())
    reject('invalid')
  return { ...value, v: value.v }
}

/** The notice about an invalid link lists only this many errors, because nobody repairs a link manually. */
const MAX_LISTED_ERRORS = 5

const ERROR_TEXTS: Readonly<Record<LinkError['kind'], readonly [title: string, remedy: string]>> = {
  truncated: ['This link is incomplete', 'Copy the whole link again, or ask the sender for the scenario file.'],
  newer: [
    'This link was created by a newer version of Clusterscope',
    'Reload the page to get the newest version, then open the link again.',
  ],
  invalid: ['This link is invalid', 'Copy the link again, or ask the sender for the scenario file.'],
  tooLarge: ['This link is too long', 'Ask the sender for the scenario file, and open the file instead.'],
}

export function createLinkError(kind: LinkError['kind'], ...found: readonly string[]): LinkError {
  const lines = found.slice(0, MAX_LISTED_ERRORS)
  const more = found.length - lines.length
  if (more > 0) lines.push(`… and ${more} more`)
  const [title, remedy] = ERROR_TEXTS[kind]
  return { kind, title, lines: [...lines, remedy] }
}

// A cache, because compressing a large scenario is slow and the link is rewritten at every step.
const packedScenarios = new WeakMap<Scenario, { readonly name: string | undefined }>()

/**
 * Whether the JSON is clearly too long for a link, even when compressed. Compressing megabytes would block the page, so
 * the compressed length is estimated from a few samples.
 */
function isTooLargeToPack(json: string): boolean {
  if (json.length < 2 * MAX_LINK_LENGTH) return false
  const sample = [0.1, 0.3, 0.5, 0.7, 0.9].map((at) => json.slice(at * json.length).slice(0, 16_000)).join('')
  const estimate = (compressForUrl(sample).length / sample.length) * json.length
  return json.length > MAX_PACKED_LENGTH || estimate > 2 * MAX_LINK_LENGTH
}

function packedScenario(scenario: Scenario): string | undefined {
  const known = packedScenarios.get(scenario)
  if (known !== undefined) return known.name
  // Omit key steps that are inherited from the original scenario, to keep the link short enough for a QR code.
  const { beats, ...withoutKeySteps } = scenario
  const hasOwnKeySteps = beats !== undefined && !hasSameKeyStepsAsBuiltIn(scenario)
  const document = toScenarioDocument(
    hasOwnKeySteps ? { ...scenario, beats: moveSpeakerNotesToTab(beats) } : withoutKeySteps,
  )
  const isLarge = isTooLargeToPack(JSON.stringify(document))
  const name = isLarge ? undefined : `~${compressForUrl({ v: VERSION, scenario: document })}`
  packedScenarios.set(scenario, { name })
  return name
}
