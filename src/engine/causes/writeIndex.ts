import type { Address } from '../kernel/role.ts'
import { areEqualAsJson } from '../record/difference.ts'
import { lastIndexAtMost, type Recording } from '../record/recording.ts'
import type { Step } from '../record/step.ts'
import { isArrayOrPlainObject, type StatePath, type TrackedFieldReads } from './readTracking.ts'

/** The steps that changed one part of a node's state, with the same information for the parts inside it. */
interface PartWrites {
  readonly path: StatePath
  readonly steps: Step[]
  /** `steps` is built by filtering the parent part's steps. This counts the parent's steps filtered so far. */
  examined: number
  readonly parts: Map<string, PartWrites>
}

/** Fields that are nested deeper than this get no index, because each level takes another pass over the writes. */
const MAX_INDEXED_DEPTH = 5
/**
 * If a handler reads more fields of one object than this, they get no index, because each field takes a pass over all
 * writes to that object.
 */
const MAX_INDEXED_PARTS = 32

/** A field name that no state has. Looking up its writes finds the steps that replaced the parent value as a whole. */
const ABSENT_FIELD = '\0'
/**
 * A made-up field name that represents an object's list of keys, which a handler reads when it loops over the object.
 */
const KEY_LIST = '\0keys'

/**
 * Finds the steps that wrote to parts of a node's state, without searching the whole run for each question. A part is
 * indexed when it is first needed, and its index follows a recording that is still growing.
 */
export class StateWriteIndex {
  readonly #recording: Recording
  readonly #partsByNode = new Map<Address, Map<string, PartWrites>>()

  constructor(recording: Recording) {
    this.#recording = recording
  }

  /** Returns the node's last step before step `until` that may have changed something in `reads`. */
  lastWriteBefore(node: Address, reads: TrackedFieldReads, until: number): Step | undefined {
    const parts = this.#partsByNode.get(node) ?? new Map<string, PartWrites>()
    this.#partsByNode.set(node, parts)
    const steps = this.#recording.stateChangingSteps(node) as Step[]
    return lastWrite({ path: [], steps, examined: 0, parts }, reads, until)
  }
}

function lastWrite(writes: PartWrites, reads: TrackedFieldReads | undefined, until: number): Step | undefined {
  const { steps, path } = writes
  const last = steps[lastIndexAtMost(steps, until - 1, ({ index }) => index)]
  if (last === undefined || reads === undefined) return last
  if (reads.parts.size > MAX_INDEXED_PARTS || path.length >= MAX_INDEXED_DEPTH) return last
  let latest: Step | undefined
  const names = [...reads.parts.keys(), ...(reads.listed ? [KEY_LIST] : [])]
  for (const name of names.length > 0 ? names : [ABSENT_FIELD]) {
    const found = lastWrite(writesToPart(writes, name), reads.parts.get(name), until)
    if (found === last) return last
    if (found !== undefined && found.index > (latest?.index ?? 0)) latest = found
  }
  return latest
}

function writesToPart({ path, steps, parts }: PartWrites, name: string): PartWrites {
  const part: PartWrites = parts.get(name) ?? { path: [...path, name], steps: [], examined: 0, parts: new Map() }
  parts.set(name, part)
  for (; part.examined < steps.length; part.examined++) {
    const step = steps[part.examined] as Step
    if (changesPath(step, part.path)) part.steps.push(step)
  }
  return part
}

/** Whether a step replaced the value at `path`, or created or removed a value that encloses it. */
function changesPath({ before, after }: Step, path: StatePath): boolean {
  for (const name of path) {
    if (!isArrayOrPlainObject(before) || !isArrayOrPlainObject(after)) break
    if (name === KEY_LIST) return !areEqualAsJson(Object.keys(before), Object.keys(after))
    before = before[name]
    after = after[name]
  }
  return before !== after
}
