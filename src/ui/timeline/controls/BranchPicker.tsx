import { GitBranch } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { openComparisonPage } from '../../../store/compareSide.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { useSession } from '../../../store/session/session.ts'
import menu from '../../menus/ContextMenu.module.css'
import { BranchMenuItems, describeBranch } from './BranchMenuItems.tsx'
import picker from './pickers.module.css'

/** A menu for switching between the session's branches. Renders nothing if there is only one branch. */
export function BranchPicker({ opened }: { opened: LoadedRun }) {
  const switchTo = useSession((session) => session.switchTo)
  const { tree, branch, protocol } = opened
  const { branches } = tree
  if (branches.length < 2) return null
  const description = describeBranch(opened, branch)
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger
        className={picker.branches}
        title={`Branch ${branch + 1}: ${description}`}
        aria-label={`Branch ${branch + 1} of ${branches.length}: ${description}`}
      >
        <GitBranch size={15} aria-hidden="true" />
        {branch + 1} of {branches.length}
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        {/* Keys pressed in the open menu must not also trigger the page's step shortcuts. */}
        <DropdownMenu.Content
          className={menu.menu}
          side="top"
          align="start"
          sideOffset={6}
          collisionPadding={8}
          aria-label="Branches"
          onKeyDown={(event) => event.stopPropagation()}
        >
          <BranchMenuItems opened={opened} chosen={branch} onChoose={switchTo} />
          <DropdownMenu.Separator className={menu.separator} />
          <DropdownMenu.Item className={menu.item} onSelect={() => openComparisonPage(protocol.lab)}>
            Compare branches (D)
          </DropdownMenu.Item>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
