import { DropdownMenu } from 'radix-ui'
import { type BranchLineLayout, layOutBranchTree } from '../../../scene/timeline/branchTreeLayout.ts'
import type { BranchId } from '../../../store/session/branchTree.ts'
import type { RunWithoutCursor } from '../../../store/session/openRun.ts'
import menu from '../../menus/ContextMenu.module.css'
import { describeBranchOrigin } from '../timelineText.ts'
import styles from './BranchMenuItems.module.css'

/** Describes the action that created a branch. */
export function describeBranch({ tree, protocol, recording }: RunWithoutCursor, id: BranchId): string {
  const branch = tree.branch(id)
  return describeBranchOrigin(branch, protocol, branch.origin && (tree.recording(branch.origin.parent) ?? recording))
}

interface BranchMenuItemsProps {
  opened: RunWithoutCursor
  chosen: BranchId | undefined
  onChoose(id: BranchId): void
}

/** Lists a run's branches as menu items, with lines that show the branch tree. */
export function BranchMenuItems({ opened, chosen, onChoose }: BranchMenuItemsProps) {
  return (
    <DropdownMenu.RadioGroup value={String(chosen)} onValueChange={(value) => onChoose(Number(value))}>
      {layOutBranchTree(opened.tree.branches).map((line) => (
        <DropdownMenu.RadioItem
          key={line.id}
          value={String(line.id)}
          className={`${menu.item} ${styles.item}`}
          data-branch={line.id}
        >
          <TreeLines line={line} />
          <span>Run {line.id + 1}</span>
          <span className={menu.hint}>{describeBranch(opened, line.id)}</span>
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  )
}

const WIDTH = 84
const CORNER_RADIUS = 10
/** The length of the tree's vertical lines, in pixels. It exceeds the height of any row, and the row clips the rest. */
const LINE_OVERFLOW = 200

function TreeLines({ line: { id, from, forks, passing } }: { line: BranchLineLayout }) {
  const down = (positions: readonly number[], top: number) =>
    positions.map((x) => `M${x * WIDTH} ${top}V${LINE_OVERFLOW}`).join('')
  const start =
    id === 0
      ? 'M0 0'
      : `M${from * WIDTH} ${-LINE_OVERFLOW}V${-CORNER_RADIUS}q0 ${CORNER_RADIUS} ${CORNER_RADIUS} ${CORNER_RADIUS}`
  return (
    <svg className={styles.lines} aria-hidden="true">
      <path d={`${down(passing, -LINE_OVERFLOW)}${down(forks, 0)}${start}H${WIDTH + CORNER_RADIUS}`} />
      {forks.map((x) => (
        <circle key={x} cx={x * WIDTH} r={2.5} />
      ))}
      <circle className={styles.tip} cx={WIDTH + CORNER_RADIUS + 6} r={6} />
    </svg>
  )
}
