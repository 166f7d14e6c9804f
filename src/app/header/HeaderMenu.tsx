import { DropdownMenu } from 'radix-ui'
import type { ReactNode } from 'react'
import { Button } from '../../ui/controls/Button.tsx'
import menu from '../../ui/menus/ContextMenu.module.css'

interface Props {
  /** The content of the button. */
  readonly label: ReactNode
  /** The accessible name of a button that shows only an icon. */
  readonly name?: string
  readonly align: 'start' | 'end'
  readonly className?: string
  readonly children: ReactNode
}

/** A header button with a drop-down menu. */
export function HeaderMenu({ label, name, align, className, children }: Props) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button weight="quiet" className={className} aria-label={name} title={name}>
          {label}
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} sideOffset={6} align={align} collisionPadding={8}>
          {children}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
