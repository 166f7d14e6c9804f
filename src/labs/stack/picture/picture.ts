import { Frame } from '../../../engine/record/frame.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import type { StackLayer } from '../../../protocols/stack/layers.ts'
import { stackMachineNames } from '../../../protocols/stack/parts.ts'
import { type Holdings, holdingsOf } from './holdings.ts'
import type { Outage } from './outages.ts'
import { layerOf, machineOf } from './places.ts'
import { type Chain, chainOf, type Request, requestOf } from './subjects.ts'

export interface Machine extends Holdings {
  /** The machine's contents before the last step. */
  readonly before: Holdings
  /** The blocks and words that this machine has taken over from the crashed machine. */
  readonly inherited: { readonly blocks: readonly string[]; readonly words: readonly string[] }
}

export interface Picture {
  readonly frame: Frame<unknown>
  readonly config: StackConfig
  readonly machines: readonly Machine[]
  /** The layer and machine on which the last step happened. */
  readonly active: { readonly layer: StackLayer | undefined; readonly machine: string | undefined }
  readonly currentTask: Chain | undefined
  readonly request: Request | undefined
  /** The crash that is being described, with the world at the time of the crash. */
  readonly failure: (Outage & { readonly world: Frame<unknown>; readonly lost: Holdings }) | undefined
}

export function pictureOf(frame: Frame<unknown>, config: StackConfig, outage?: Outage): Picture {
  const { recording, cursor, last } = frame
  const previous = new Frame(recording, Math.max(0, cursor - 1))
  const world = new Frame(recording, outage?.crashStep.index ?? 0)
  const failure = outage && { ...outage, world, lost: holdingsOf(world, outage.machine) }
  const chain = chainOf(frame, config)
  const machines = stackMachineNames(config).map((name) => {
    const [now, then] = [holdingsOf(frame, name), holdingsOf(world, name)]
    return {
      ...now,
      before: holdingsOf(previous, name),
      inherited: {
        blocks: now.blocks.filter((id) => failure?.lost.blocks.includes(id) && !then.blocks.includes(id)),
        words: [...now.words.keys()].filter((word) => failure?.lost.words.has(word) && !then.words.has(word)),
      },
    }
  })
  return {
    frame,
    config,
    machines,
    currentTask: chain,
    failure,
    active: {
      // A crash or a recovery affects all layers of a machine at once.
      layer:
        last?.node == null || last.kind === 'crash' || last.kind === 'recover'
          ? undefined
          : layerOf(last.node, last.input),
      machine: chain?.machine ?? machineOf(last?.node, config),
    },
    request: requestOf(frame, config),
  }
}
