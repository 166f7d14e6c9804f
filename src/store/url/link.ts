import type { EventTraceOfRun } from '../../engine/run/eventNames.ts'
import { MAX_SCENARIO_CHARACTERS, validateScenario } from '../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { formatErrorLines } from '../../engine/scenario/validationError.ts'
import { scenarioFormats } from '../../narration/registry.ts'
import { hasKeyStepsOfOriginal } from '../loading/builtInScenarios.ts'
import type { SteppingMode } from '../player/stops.ts'
import type { BranchId, BranchOrigin } from '../session/branchTree.ts'
import type { ScenarioSource } from '../session/openRun.ts'
import { areBranchesWithinSizeLimits, parseBranchOrigins } from './branchValidation.ts'
import { eventHashOfStep, isEventHash } from './eventHash.ts'
import { compressForUrl, decompressFromUrl } from './urlCompression.ts'

/** The maximum length of a link that is written or read, in characters. */
export const MAX_LINK_LENGTH = 200_000

/**
 * A scenario with more characters than this is unlikely to fit into a link, and compressing it would block the page.
 */
const MAX_PACKED_LENGTH = 2_000_000

/** The format version of the compressed data in links. Version 1 identifies steps only by number. */
const VERSION = 2

/** The final URL segment for each stepping mode. */
const STEPPING_MODE_SEGMENTS = { keySteps: 'key-steps', events: 'all-messages' } as const satisfies Record<
  SteppingMode,
  string
>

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
   * The hash of the event at `cursor`. It finds the event even if its step number has changed since the link was
   * created.
   */
  readonly event: string | undefined
  readonly branches: readonly BranchOrigin[]
  readonly branch: BranchId
  /**
   * Whether the link numbers its steps and messages as the first version of Clusterscope did. `upgradeLegacyLink`
   * converts such a link.
   */
  readonly usesV1Numbering: boolean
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
  | { readonly ok: true; readonly link: ParsedLink }
  | { readonly ok: false; readonly problem: LinkError }

/** The parts of a session that are stored in a link. */
export interface SessionStateInLink {
  readonly source: ScenarioSource
  readonly scenario: Scenario
  readonly tree: { readonly branches: readonly { readonly origin: BranchOrigin | undefined }[] }
  readonly branch: BranchId
  readonly cursor: number
  /** The run that contains the step. If omitted, the link has a step number but no event hash. */
  readonly recording?: EventTraceOfRun | undefined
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
  const origins = tree.branches.flatMap(({ origin }) => (origin === undefined ? [] : [origin]))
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
  const path = `/${parts.filter((part) => part !== undefined).join('/')}`
  return path.length <= MAX_LINK_LENGTH ? path : undefined
}

/** Returns the URL path that opens a scenario at its start. `builtIn` is the scenario's name if it is built in. */
export const formatLinkToNewScenario = (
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
  if (path.length > MAX_LINK_LENGTH) {
    const found = path.length.toLocaleString('en')
    return failure(
      'tooLarge',
      `The link has ${found} characters, but the limit is ${MAX_LINK_LENGTH.toLocaleString('en')}.`,
    )
  }
  try {
    const [, view = path, logicalTime] = /^((?:\/[^/]*){3,6})\/(clocks-[a-z\d-]{1,999})$/.exec(path) ?? []
    const [, place = view, mode] = /^((?:\/[^/]*){3,5})\/(key-steps|all-messages)$/.exec(view) ?? []
    const [, run = place, layer] = /^((?:\/[^/]*){3,4})\/in-([a-z]{1,20})$/.exec(place) ?? []
    const found = parseRunPath(run)
    if (!found.ok) return found
    const pace = mode === STEPPING_MODE_SEGMENTS.keySteps ? 'keySteps' : 'events'
    return {
      ok: true,
      link: { ...found.link, ...(layer && { layer }), ...(mode && { pace }), ...(logicalTime && { logicalTime }) },
    }
  } catch (error) {
    if (error instanceof LinkParseException) return { ok: false, problem: error.problem }
    return failure('invalid')
  }
}

class LinkParseException extends Error {
  readonly problem: LinkError

  constructor(found: LinkError) {
    super(found.title)
    this.problem = found
  }
}

/** Parses a path without its layer and stepping mode. Throws a `LinkParseException` if the path is invalid. */
function parseRunPath(path: string): LinkParseResult {
  const [before, lab, name, step, last, ...rest] = path.split('/')
  if (before !== '' || rest.length > 0)
    throw new LinkParseException(createLinkError('invalid', 'The link does not point to a page of Clusterscope.'))
  if (lab === undefined || lab === '') return linkTo(undefined, { kind: 'first' })
  if (!/^[a-z][a-z0-9-]{0,39}$/.test(lab))
    throw new LinkParseException(createLinkError('invalid', 'The lab name in the link is invalid.'))
  if (name === undefined || name === '') return linkTo(lab, { kind: 'first' })
  const { scenario, isOld } = readScenario(lab, name)
  const cursor = readCursor(step)
  if (last === undefined || last === '') return linkTo(lab, scenario, { cursor, usesV1Numbering: isOld })
  if (isEventHash(last)) return linkTo(lab, scenario, { cursor, event: last, usesV1Numbering: false })
  return linkTo(lab, scenario, { cursor, ...readBranches(last) })
}

function linkTo(
  lab: string | undefined,
  scenario: LinkedScenario,
  { cursor = 0, event, branches = [], branch = 0, usesV1Numbering = true }: Partial<ParsedLink> = {},
): LinkParseResult {
  return { ok: true, link: { lab, scenario, cursor, event, branches, branch, usesV1Numbering } }
}

/**
 * Parses the scenario segment of a link. `isOld` is true if the link may come from the first version of Clusterscope,
 * which numbered steps differently.
 */
function readScenario(lab: string, name: string): { scenario: LinkedScenario; isOld: boolean } {
  // Some programs encode the tilde in a link as %7E.
  const packed = /^(?:~|%7E)(.*)$/i.exec(name)?.[1]
  if (packed === undefined) {
    if (!/^[a-z0-9][a-z0-9-]{0,99}$/i.test(name)) {
      throw new LinkParseException(createLinkError('invalid', 'The scenario name in the link is invalid.'))
    }
    return { scenario: { kind: 'builtIn', name }, isOld: true }
  }
  const { scenario, v } = readPacked(packed, 'scenario', ['scenario'])
  if (isObject(scenario) && typeof scenario.lab === 'string' && scenario.lab !== lab) {
    throw new LinkParseException(
      createLinkError('invalid', `The link is for the lab “${lab}”, but its scenario belongs to another lab.`),
    )
  }
  const checked = validateScenario(scenario, scenarioFormats)
  if (!checked.ok) {
    const newer = checked.errors.some(({ code }) => code === 'newerVersion')
    throw new LinkParseException(
      newer
        ? createLinkError('newer')
        : { ...createLinkError('invalid', ...formatErrorLines(checked.errors)), document: scenario },
    )
  }
  return { scenario: { kind: 'own', scenario: checked.scenario }, isOld: v === 1 }
}

function readCursor(step: string | undefined): number {
  if (step === undefined || step === '') return 0
  if (!/^\d{1,9}$/.test(step))
    throw new LinkParseException(createLinkError('invalid', 'The step in the link is not a number.'))
  return Number(step)
}

function readBranches(packed: string): Pick<ParsedLink, 'branches' | 'branch' | 'event' | 'usesV1Numbering'> {
  const { v, branches, current, event } = readPacked(packed, 'branches', ['branches', 'current'], ['event'])
  const origins = parseBranchOrigins(branches)
  if (typeof origins === 'string') throw new LinkParseException(createLinkError('invalid', origins))
  if (!Number.isInteger(current) || (current as number) < 0 || (current as number) > origins.length) {
    throw new LinkParseException(
      createLinkError(
        'invalid',
        'The link points to a branch (an alternative run), but that branch is missing from the link.',
      ),
    )
  }
  return {
    branches: origins,
    branch: current as number,
    event: typeof event === 'string' && isEventHash(event) ? event : undefined,
    usesV1Numbering: v === 1,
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
): Record<string, unknown> {
  const unpacked = decompressFromUrl(packed, MAX_SCENARIO_CHARACTERS)
  if (!unpacked.ok) {
    const messages = {
      truncated: `Part of the link (the ${part}) is incomplete.`,
      invalid: `Part of the link (the ${part}) is damaged.`,
      tooLarge: `Part of the link (the ${part}) holds more than ${MAX_SCENARIO_CHARACTERS / 1e6} million characters of data, which is too much.`,
    } as const
    throw new LinkParseException(createLinkError(unpacked.reason, messages[unpacked.reason]))
  }
  const { value } = unpacked
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new LinkParseException(createLinkError('invalid'))
  const found = value as Record<string, unknown>
  if (typeof found.v === 'number' && found.v > VERSION) throw new LinkParseException(createLinkError('newer'))
  const requiredFields = Object.keys(found).filter((field) => !optional.includes(field))
  if ((found.v !== 1 && found.v !== VERSION) || requiredFields.sort().join() !== ['v', ...fields].sort().join()) {
    throw new LinkParseException(createLinkError('invalid'))
  }
  return found
}

/** A few errors are enough, because nobody repairs a link manually. */
const MAX_LISTED_ERRORS = 5

const TITLES = {
  truncated: 'This link is incomplete',
  newer: 'This link was created by a newer version of Clusterscope',
  invalid: 'This link is invalid',
  tooLarge: 'This link is too long',
} as const satisfies Record<LinkError['kind'], string>

const REMEDIES = {
  truncated: 'Copy the whole link again, or ask the sender for the scenario file.',
  newer: 'Reload the page to get the newest version, then open the link again.',
  invalid: 'Copy the link again, or ask the sender for the scenario file.',
  tooLarge: 'Ask the sender for the scenario file, and open the file instead.',
} as const satisfies Record<LinkError['kind'], string>

export function createLinkError(kind: LinkError['kind'], ...found: readonly string[]): LinkError {
  const lines = found.slice(0, MAX_LISTED_ERRORS)
  const more = found.length - lines.length
  if (more > 0) lines.push(`… and ${more} more`)
  return { kind, title: TITLES[kind], lines: [...lines, REMEDIES[kind]] }
}

function failure(kind: LinkError['kind'], ...found: readonly string[]): LinkParseResult {
  return { ok: false, problem: createLinkError(kind, ...found) }
}

// A cache, because compressing a large scenario is slow and the link is rewritten at every step.
const packedScenarios = new WeakMap<Scenario, { readonly name: string | undefined }>()

/** Compressing megabytes would block the page, so a long text is estimated by samples, with a wide margin. */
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
  const { beats: _, ...withoutKeySteps } = scenario
  const document = toScenarioDocument(hasKeyStepsOfOriginal(scenario) ? withoutKeySteps : scenario)
  const isLarge = isTooLargeToPack(JSON.stringify(document))
  const name = isLarge ? undefined : `~${compressForUrl({ v: VERSION, scenario: document })}`
  packedScenarios.set(scenario, { name })
  return name
}
