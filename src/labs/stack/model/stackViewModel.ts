import { Frame } from '../../../engine/record/frame.ts'
import type { KeyStepSubjects } from '../../../engine/scenario/scenario.ts'
import type { CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import type { CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { machineNamesInConfig } from '../../../protocols/stack/parts.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import {
  currentKeyValueStoreRequest,
  findTaskOfCurrentStep,
  type KeyValueStoreRequest,
  type TaskWithMachineAndBlock,
} from './currentActivity.ts'
import { findMachineOfNode, layerOfNode } from './layerNodes.ts'
import { collectLayerDataOnMachine, type LayerDataOnMachine } from './machineContents.ts'
import type { MachineOutage } from './outages.ts'
import { machineOutagesOf } from './outages.ts'

export interface StackMachineViewModel extends LayerDataOnMachine {
  /** The machine's contents before the last step. */
  readonly before: LayerDataOnMachine
  /** The blocks and words that this machine has taken over from the crashed machine. */
  readonly inherited: { readonly blocks: readonly string[]; readonly words: readonly string[] }
}

export interface CombinedSystemsViewModel {
  readonly frame: Frame
  readonly config: CombinedSystemsConfig
  readonly machines: readonly StackMachineViewModel[]
  /** The layer and machine on which the last step happened. */
  readonly active: { readonly layer: CombinedSystemsLayer | undefined; readonly machine: string | undefined }
  readonly isAtKeyStep: boolean
  readonly currentTask: TaskWithMachineAndBlock | undefined
  readonly request: KeyValueStoreRequest | undefined
  /**
   * The crash that the page describes. `world` is the state of the simulation at the crash, and `lost` is what the
   * machine held at that time.
   */
  readonly failure: (MachineOutage & { readonly world: Frame; readonly lost: LayerDataOnMachine }) | undefined
}

/** If several machines have crashed, the view model describes the crash of the selected machine, or else the latest. */
export function buildStackViewModelForKeyStep(
  input: Pick<SceneInput<unknown, CombinedSystemsConfig>, 'frame' | 'recording' | 'config' | 'chosen' | 'keyStep'>,
): CombinedSystemsViewModel {
  const { frame, recording, config, chosen, keyStep } = input
  const past = machineOutagesOf(recording).filter(({ crashStep }) => crashStep.index <= frame.cursor)
  const outage = past.findLast(({ machine }) => machine === findMachineOfNode(chosen, config)) ?? past.at(-1)
  return buildCombinedSystemsViewModel(frame, config, outage, keyStep?.subjects)
}

export function buildCombinedSystemsViewModel(
  frame: Frame,
  config: CombinedSystemsConfig,
  outage?: MachineOutage,
  subjects?: KeyStepSubjects,
): CombinedSystemsViewModel {
  const { recording, cursor, last } = frame
  const previous = new Frame(recording, Math.max(0, cursor - 1))
  const world = new Frame(recording, outage?.crashStep.index ?? 0)
  const failure = outage && { ...outage, world, lost: collectLayerDataOnMachine(world, outage.machine) }
  const currentTask = findTaskOfCurrentStep(frame, config)
  const machines = machineNamesInConfig(config).map((name) => {
    const [now, atCrash] = [collectLayerDataOnMachine(frame, name), collectLayerDataOnMachine(world, name)]
    return {
      ...now,
      before: collectLayerDataOnMachine(previous, name),
      inherited: {
        blocks: now.blocks.filter((id) => failure?.lost.blocks.includes(id) && !atCrash.blocks.includes(id)),
        words: [...now.words.keys()].filter((word) => failure?.lost.words.has(word) && !atCrash.words.has(word)),
      },
    }
  })
  return {
    frame,
    config,
    machines,
    currentTask,
    failure,
    isAtKeyStep: subjects !== undefined,
    active: {
      // A crash or a recovery affects all layers of a machine at once.
      layer:
        last?.node == null || last.kind === 'crash' || last.kind === 'recover'
          ? undefined
          : layerOfNode(last.node, last.input),
      machine: currentTask?.machine ?? findMachineOfNode(last?.node, config),
    },
    request: currentKeyValueStoreRequest(frame, config, world.cursor, subjects?.keys),
  }
}
