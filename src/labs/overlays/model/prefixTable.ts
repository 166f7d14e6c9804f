import { range, sort } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { PastryNodeState } from '../../../protocols/overlays/pastry/routing.ts'
import {
  formatIdDigits,
  getIdDigit,
  getIdDigitCount,
  getRadixOfIdDigits,
} from '../../../protocols/overlays/prefix/digits.ts'
import type { PrefixRoutingNodeState } from '../../../protocols/overlays/prefix/repair.ts'
import { getRoutingTableEntry } from '../../../protocols/overlays/prefix/table.ts'
import type { TapestryNodeState } from '../../../protocols/overlays/tapestry/routing.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { OverlayViewModel } from './overlayViewModel.ts'
import { sortLeafSetClockwise } from './routingEntries.ts'
import { getPrefixNextHopReason, type PrefixNextHopReason } from './routingReason.ts'

interface PrefixTableCell {
  /** Alternative texts for the cell, from longest to shortest. */
  readonly labels: readonly string[]
  readonly look: 'plain' | 'itself' | 'used' | 'changed'
  readonly isDead: boolean
}

export interface PrefixRoutingTableRow {
  readonly id: string
  readonly label: string
  readonly cells: readonly PrefixTableCell[]
  /** Whether the next hop was chosen from this row. */
  readonly isUsed: boolean
}

/** Returns the focused node's routing table, plus one more row for its leaf set (Pastry) or its pointers (Tapestry). */
export function buildPrefixRoutingTableModel(model: OverlayViewModel): {
  rows: PrefixRoutingTableRow[]
  more: PrefixRoutingTableRow
} {
  const { frame, rules, focusedNode, before, after, request, focus } = model
  const hop = request?.hops.findLast(({ id }) => id === focusedNode)
  const isDeciding = hop === request?.hops.at(-1) || focus.lastStep?.node !== focusedNode
  const source = request && hop && isDeciding ? getPrefixNextHopReason(hop, request.task).source : undefined
  const next = hop?.forwarded?.to as DhtId
  const cell = (
    from: PrefixNextHopReason['source'],
    now: readonly DhtId[],
    old: readonly DhtId[],
    labelsOf: (id: DhtId) => string[],
  ): PrefixTableCell => {
    const isUsed = from !== undefined && from === source && now.includes(next)
    const id = isUsed ? next : now[0]
    return {
      labels: id === undefined ? [''] : [...labelsOf(id), '•'],
      look: isUsed ? 'used' : now.join() === old.join() ? 'plain' : 'changed',
      isDead: id !== undefined && !isNodeUp(frame, id),
    }
  }
  const { table } = after as PrefixRoutingNodeState
  const rows = range(clamp(getIdDigitCount(rules), table.length, 3)).map((row) => ({
    id: `${row}`,
    label: `row ${row}`,
    isUsed: row === source,
    cells: range(getRadixOfIdDigits(rules)).map((digit): PrefixTableCell => {
      if (digit === getIdDigit(focusedNode, row, rules))
        return { labels: ['itself', ''], look: 'itself', isDead: false }
      const entry = getRoutingTableEntry(table, row, digit)
      return cell(row, entry, getRoutingTableEntry((before as PrefixRoutingNodeState).table, row, digit), (id) => {
        const digits = formatIdDigits(id, rules)
        if (rules.bits > 16) return [`${digits.slice(0, row + 3)}…`, `${digits.slice(0, row + 1)}…`]
        const backups = withoutItem(entry, id)
        if (rules.overlay === 'pastry') return [`${id} = ${digits}`, `${id}`]
        return backups.length > 0 ? [`${id} (${backups.join(', ')})`, `${id}`] : [`${id}`]
      })
    }),
  }))
  if (rules.overlay === 'pastry') {
    const old = (before as PastryNodeState).leaves
    const cells = sortLeafSetClockwise((after as PastryNodeState).leaves).map((id) =>
      cell(
        'leaves',
        [id],
        old.filter((item) => item === id),
        () => [`${id}`],
      ),
    )
    return { rows, more: { id: 'leaves', label: 'leaf set', cells, isUsed: source === 'leaves' } }
  }
  const { pointers } = after as TapestryNodeState
  const isSought = (key: DhtId) => key === request?.task.key
  let cells = sort(Object.keys(pointers).map(Number), (key) => !isSought(key)).map((key) =>
    cell(
      isSought(key) ? 'pointers' : undefined,
      pointers[key] ?? [],
      (before as TapestryNodeState).pointers[key] ?? [],
      (id) => [`key ${key} → ${id}`, `${key} → ${id}`, `→ ${id}`],
    ),
  )
  if (!isNodeUp(frame, focusedNode)) cells = cells.map((pointer) => ({ ...pointer, isDead: true }))
  const rest: PrefixTableCell = { labels: [`${cells.length - 2} more`], look: 'itself', isDead: false }
  return {
    rows,
    more: {
      id: 'pointers',
      label: 'pointers',
      cells: cells.length > 3 ? [...cells.slice(0, 2), rest] : cells,
      isUsed: source === 'pointers',
    },
  }
}
