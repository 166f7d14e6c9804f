import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { countsOn, LAYERS, type Layer } from '../../../protocols/stack/layers.ts'
import { isMachine, MAPREDUCE } from '../../../protocols/stack/names.ts'
import { layerOf, MASTERS } from './places.ts'

/** A period during which a machine is down. */
export interface Outage {
  readonly machine: string
  readonly died: Step<unknown>
  back: Step<unknown> | undefined
  /**
   * For each layer, the step at which it stopped using the machine. The latest such step counts, because a Chord node
   * may re-add a dead node based on another node's outdated state.
   */
  readonly noticed: Map<Layer, Step<unknown>>
}

const known = new WeakMap<Recording<unknown>, { read: number; readonly outages: Outage[] }>()

/** Returns the outages of a recording, in order. Each step is scanned only once, even as the recording grows. */
export function outagesOf(recording: Recording<unknown>): readonly Outage[] {
  const found = known.get(recording) ?? { read: 0, outages: [] }
  known.set(recording, found)
  while (found.read < recording.length) {
    const step = recording.step(++found.read) as Step<unknown>
    const machine = String(MAPREDUCE.inner(step.node ?? ''))
    if (step.kind === 'crash' && isMachine(machine))
      found.outages.push({ machine, died: step, back: undefined, noticed: new Map() })
    for (const outage of found.outages.filter(({ back }) => back === undefined))
      if (step.kind === 'recover' && machine === outage.machine) outage.back = step
      else follow(outage, step, recording)
  }
  return found.outages
}

function follow({ machine, died, noticed }: Outage, step: Step<unknown>, recording: Recording<unknown>): void {
  const { node, before, after, index } = step
  const mayLearn = (layer: Layer) =>
    node !== null && before !== after && (MASTERS[layer] ?? node) === node && layerOf(node) === layer
  for (const layer of step === died ? LAYERS : LAYERS.filter(mayLearn))
    if (countsOn(recording.frame(index), layer, machine)) noticed.delete(layer)
    else if (!noticed.has(layer)) noticed.set(layer, step)
}

/** Returns the step if it is at or before the cursor. */
export const taken = (step: Step<unknown> | undefined, cursor: number): Step<unknown> | undefined =>
  step !== undefined && step.index <= cursor ? step : undefined

export const isUnnoticed = ({ died, back, noticed }: Outage, layer: Layer, cursor: number): boolean =>
  died.index <= cursor && !taken(back, cursor) && !taken(noticed.get(layer), cursor)
