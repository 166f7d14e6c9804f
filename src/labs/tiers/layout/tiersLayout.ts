import type { Address } from '../../../engine/kernel/role.ts'
import { WEB_TIERS_USERS, type WebTiersConfig } from '../../../protocols/tiers/config.ts'
import {
  BACKGROUND_JOBS_NODE,
  DATABASE_NODE,
  getShardReplicas,
  INDEX_NODE,
  integersFromOneTo,
  LOAD_BALANCER_NODE,
  WEB_SERVER_NODES,
} from '../../../protocols/tiers/names.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'

/** The center and size of a node. */
export interface WebTiersNodeBox extends Point, Size {
  /** The node's position along a request's path, from 0 (users) to 4 (second tier). */
  readonly depth: number
}

/** The positions of everything in the figure. They do not depend on the step. */
export interface WebTiersLayout extends Size {
  /** Whether the figure is too narrow for long labels. */
  readonly isNarrow: boolean
  /** Whether the figure is so narrow that even the bars that show the caches are hidden. */
  readonly isTiny: boolean
  /** Whether the rows are tall enough for text. */
  readonly hasRowLabels: boolean
  readonly nodeBoxes: ReadonlyMap<Address, WebTiersNodeBox>
  readonly pitch: number
  /** The y coordinate of the line between the tiers. */
  readonly border: number
  /** The left edges of the columns. `shaft` is the vertical line along which cache misses travel to the second tier. */
  readonly x: Readonly<Record<'shards' | 'caches' | 'shaft' | 'waits', number>>
  rowOf(shard: number): number
}

export const WEB_TIERS_HEADER_HEIGHT = 22
const MIN_LABELED_ROW_HEIGHT = 16

export function layOutWebTiers(config: WebTiersConfig, width: number, height: number): WebTiersLayout {
  const isNarrow = width < 760
  const isTiny = width < 480
  const shaft = width * (isTiny ? 0.64 : 0.61)
  const step = isTiny ? 31 : 40
  const caches = shaft - (isTiny ? 4 : isNarrow ? 58 : 134)
  const shards = caches - config.replicas * step - 4
  const border = height - clamp(height * 0.3, 84, 150)
  const pitch = Math.min(52, (border - WEB_TIERS_HEADER_HEIGHT - 6) / config.shards)
  const hasRowLabels = pitch >= MIN_LABELED_ROW_HEIGHT
  const middle = (WEB_TIERS_HEADER_HEIGHT + border - 6) / 2
  const rowOf = (shard: number) => middle + (shard - (config.shards + 1) / 2) * pitch
  const nodeBoxes = new Map<Address, WebTiersNodeBox>()
  const size = isTiny ? 26 : 34
  const column = (names: readonly string[], x: number, depth: number) => {
    const gap = Math.min(64, (border - WEB_TIERS_HEADER_HEIGHT) / 3.8)
    for (const [i, name] of names.entries())
      nodeBoxes.set(name, {
        x,
        y: middle + (i - (names.length - 1) / 2) * gap,
        width: size,
        height: name === LOAD_BALANCER_NODE ? 2 * size : size,
        depth,
      })
  }
  const webs = shards * (isNarrow && !isTiny ? 0.48 : 0.58)
  column(WEB_TIERS_USERS, size / 2, 0)
  column([LOAD_BALANCER_NODE], (size / 2 + webs) / 2, 1)
  column(WEB_SERVER_NODES, webs, 2)
  for (const shard of integersFromOneTo(config.shards))
    for (const [i, name] of getShardReplicas(shard, config).entries())
      nodeBoxes.set(name, {
        x: shards + (i + 0.5) * step,
        y: rowOf(shard),
        width: step - 7,
        height: hasRowLabels ? clamp(pitch * 0.78, MIN_LABELED_ROW_HEIGHT - 1, 28) : pitch * 0.78,
        depth: 3,
      })
  const box = Math.min(132, shaft / 3.9)
  for (const [i, name] of [BACKGROUND_JOBS_NODE, DATABASE_NODE, INDEX_NODE].entries())
    nodeBoxes.set(name, {
      x: box / 2 + (i * (shaft + 12 - box)) / 2,
      y: (border + height) / 2 + 5,
      width: box,
      height: isNarrow ? 30 : 44,
      depth: 4,
    })
  return {
    width,
    height,
    isNarrow,
    isTiny,
    hasRowLabels,
    nodeBoxes,
    pitch,
    border,
    rowOf,
    x: { shards, caches, shaft, waits: shaft + (isTiny ? 20 : 34) },
  }
}
