import { DropdownMenu } from 'radix-ui'
import type { ReactElement } from 'react'
import menu from '../../ui/menus/ContextMenu.module.css'

type ContentProps = DropdownMenu.DropdownMenuContentProps

/** A drop-down menu that opens from the button `trigger`. The other props belong to the list of items. */
export function AppMenu({ trigger, ...content }: ContentProps & { trigger: ReactElement }) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>{trigger}</DropdownMenu.Trigger>
      <AppMenuContent {...content} />
    </DropdownMenu.Root>
  )
}

export function AppMenuContent(props: ContentProps) {
  return (
    <DropdownMenu.Portal>
      <DropdownMenu.Content className={menu.menu} align="start" sideOffset={6} collisionPadding={8} {...props} />
    </DropdownMenu.Portal>
  )
}

/** A menu item. `hint` is a short description below its label. */
export function AppMenuItem({ hint, children, ...props }: DropdownMenu.DropdownMenuItemProps & { hint?: string }) {
  return (
    <DropdownMenu.Item className={menu.item} {...props}>
      {children}
      {hint && <span className={menu.hint}>{hint}</span>}
    </DropdownMenu.Item>
  )
}
