import { ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { Button } from '../../../ui/controls/Button.tsx'
import menu from '../../../ui/menus/ContextMenu.module.css'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'

interface EditorMenuProps {
  readonly label: string
  readonly weight?: 'quiet' | 'solid'
  /** Called when the menu opens. Returns the menu items, grouped by heading. The group '' has no heading. */
  getSections(): Readonly<Record<string, readonly MenuItem[]>>
}

/** A button of the protocol editor that opens a menu. */
export function ProtocolEditorMenu({ label, weight = 'quiet', getSections }: EditorMenuProps) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button weight={weight}>
          {label}
          <ChevronDown size={15} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} sideOffset={6} align="start" collisionPadding={8}>
          <Sections getSections={getSections} />
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

function Sections({ getSections }: Pick<EditorMenuProps, 'getSections'>) {
  return Object.entries(getSections()).map(([heading, items]) => (
    <DropdownMenu.Group key={heading}>
      {heading && items.length > 0 && <DropdownMenu.Label className={menu.title}>{heading}</DropdownMenu.Label>}
      {items.map(({ label, hint, disabled, run }, index) => (
        <DropdownMenu.Item key={index} className={menu.item} disabled={disabled} onSelect={() => run()}>
          {label}
          {hint && <span className={menu.hint}>{hint}</span>}
        </DropdownMenu.Item>
      ))}
    </DropdownMenu.Group>
  ))
}
