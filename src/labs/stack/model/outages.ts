import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import { isMachineName, MAPREDUCE_SUBPROTOCOL } from '../../../protocols/stack/addresses.ts'
import {
  COMBINED_SYSTEMS_LAYERS,
  type CombinedSystemsLayer,
  layerConsidersMachineAlive,
} from '../../../protocols/stack/layers.ts'
import { createRecordingScanner } from '../../../ui/diagram/recordingScanner.ts'
import { layerOfNode, MASTER_NODE_BY_LAYER } from './layerNodes.ts'

/** A period during which a machine is down. */
export interface MachineOutage {
  readonly machine: string
  readonly crashStep: Step
  recoveryStep: Step | undefined
  /**
   * For each layer, the step at which the layer detected the crash and stopped using the machine. Chord can add a dead
   * node again because of outdated information, and then detect the crash a second time. In that case, the later step
   * is stored.
   */
  readonly detectionSteps: Map<CombinedSystemsLayer, Step>
}

const scanOutages = createRecordingScanner<unknown, MachineOutage[]>(
  () => [],
  (step, outages, recording) => {
    const machine = String(MAPREDUCE_SUBPROTOCOL.toLocal(step.node ?? ''))
    if (step.kind === 'crash' && isMachineName(machine))
      outages.push({ machine, crashStep: step, recoveryStep: undefined, detectionSteps: new Map() })
    for (const outage of outages.filter(({ recoveryStep }) => recoveryStep === undefined))
      if (step.kind === 'recover' && machine === outage.machine) outage.recoveryStep = step
      else updateDetection(outage, step, recording)
  },
)

/** Returns the outages of a recording, in order. */
export const machineOutagesOf = (recording: Recording): readonly MachineOutage[] =>
  scanOutages(recording, recording.length)

function updateDetection(
  { machine, crashStep, detectionSteps }: MachineOutage,
  step: Step,
  recording: Recording,
): void {
  const { node, before, after, index } = step
  const mayLearn = (layer: CombinedSystemsLayer) =>
    node !== null && before !== after && (MASTER_NODE_BY_LAYER[layer] ?? node) === node && layerOfNode(node) === layer
  for (const layer of step === crashStep ? COMBINED_SYSTEMS_LAYERS : COMBINED_SYSTEMS_LAYERS.filter(mayLearn))
    if (layerConsidersMachineAlive(recording.frame(index), layer, machine)) detectionSteps.delete(layer)
    else if (!detectionSteps.has(layer)) detectionSteps.set(layer, step)
}

/** Returns the step if it is at or before the cursor. */
export const stepIfAtOrBeforeCursor = (step: Step | undefined, cursor: number): Step | undefined =>
  step !== undefined && step.index <= cursor ? step : undefined
