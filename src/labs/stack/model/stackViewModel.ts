import { Frame } from '../../../engine/record/frame.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { stackMachineNames } from '../../../protocols/stack/parts.ts'
import {
  currentKeyValueStoreRequest,
  currentStackTask,
  type KeyValueStoreRequest,
  type StackTaskPlacement,
} from './currentActivity.ts'
import { machineHostingNode, stackLayerOfNode } from './layerNodes.ts'
import { type StackMachineContents, stackMachineContentsOf } from './machineContents.ts'
import type { MachineOutage } from './outages.ts'

export interface StackMachineViewModel extends StackMachineContents {
  /** The machine's contents before the last step. */
  readonly before: StackMachineContents
  /** The blocks and words that this machine has taken over from the crashed machine. */
  readonly inherited: { readonly blocks: readonly string[]; readonly words: readonly string[] }
}

export interface StackViewModel {
  readonly frame: Frame<unknown>
  readonly config: StackConfig
  readonly machines: readonly StackMachineViewModel[]
  /** The layer and machine on which the last step happened. */
  readonly active: { readonly layer: StackLayer | undefined; readonly machine: string | undefined }
  readonly currentTask: StackTaskPlacement | undefined
  readonly request: KeyValueStoreRequest | undefined
  /**
   * The crash that the page describes. `world` is the state of the simulation at the crash, and `lost` is what the
   * machine held at that time.
   */
  readonly failure:
    | (MachineOutage & { readonly world: Frame<unknown>; readonly lost: StackMachineContents })
    | undefined
}

export function buildStackViewModel(
  frame: Frame<unknown>,
  config: StackConfig,
  outage?: MachineOutage,
): StackViewModel {
  const { recording, cursor, last } = frame
  const previous = new Frame(recording, Math.max(0, cursor - 1))
  const world = new Frame(recording, outage?.crashStep.index ?? 0)
  const failure = outage && { ...outage, world, lost: stackMachineContentsOf(world, outage.machine) }
  const currentTask = currentStackTask(frame, config)
  const machines = stackMachineNames(config).map((name) => {
    const [now, atCrash] = [stackMachineContentsOf(frame, name), stackMachineContentsOf(world, name)]
    return {
      ...now,
      before: stackMachineContentsOf(previous, name),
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
    active: {
      // A crash or a recovery affects all layers of a machine at once.
      layer:
        last?.node == null || last.kind === 'crash' || last.kind === 'recover'
          ? undefined
          : stackLayerOfNode(last.node, last.input),
      machine: currentTask?.machine ?? machineHostingNode(last?.node, config),
    },
    request: currentKeyValueStoreRequest(frame, config),
  }
}
