import type { DropdownMenu } from 'radix-ui'
import { type ComponentProps, cloneElement, type ReactElement, type ReactNode, useState } from 'react'
import { showLoadErrorNotice } from '../../store/notices.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { loadMenuLibrary, useMenuLibrary } from '../../ui/menus/useMenuLibrary.ts'

type ContentProps = DropdownMenu.DropdownMenuContentProps
type Trigger = ReactElement<ComponentProps<'button'>>

/** A drop-down menu that opens from the button `trigger`. The other props belong to the list of items. */
export function AppMenu({ trigger, ...content }: ContentProps & { trigger: Trigger }) {
  const [isOpen, setOpen] = useState(false)
  return (
    <AppMenuRoot trigger={trigger} open={isOpen} onOpenChange={setOpen}>
      <AppMenuContent {...content} />
    </AppMenuRoot>
  )
}

interface RootProps {
  readonly trigger: Trigger
  readonly open: boolean
  readonly onOpenChange: (isOpen: boolean) => void
  readonly children: ReactNode
}

/** A button with its menu. If the user presses the button before the menu's code has loaded, the menu opens then. */
export function AppMenuRoot({ trigger, open, onOpenChange, children }: RootProps) {
  const library = useMenuLibrary()
  // React replaces the button when the library has loaded, so the new button must take over the focus.
  const [hadFocus, setHadFocus] = useState(false)
  if (library === undefined) {
    const openWhenLoaded = () => {
      onOpenChange(true)
      loadMenuLibrary().catch(() => {
        onOpenChange(false)
        showLoadErrorNotice('the menu')
      })
    }
    return cloneElement(trigger, {
      'aria-haspopup': 'menu',
      'aria-expanded': false,
      onPointerDown: () => onOpenChange(true),
      onClick: openWhenLoaded,
      onFocus: () => setHadFocus(true),
      onBlur: () => setHadFocus(false),
    })
  }
  const { Root, Trigger } = library.DropdownMenu
  return (
    <Root modal={false} open={open} onOpenChange={onOpenChange}>
      <Trigger asChild autoFocus={hadFocus}>
        {trigger}
      </Trigger>
      {children}
    </Root>
  )
}

export function AppMenuContent(props: ContentProps) {
  const radix = useMenuLibrary()?.DropdownMenu
  return (
    radix && (
      <radix.Portal>
        <radix.Content className={menu.menu} align="start" sideOffset={6} collisionPadding={8} {...props} />
      </radix.Portal>
    )
  )
}

/** A menu item. `hint` is a short description below its label. */
export function AppMenuItem({ hint, children, ...props }: DropdownMenu.DropdownMenuItemProps & { hint?: string }) {
  const radix = useMenuLibrary()?.DropdownMenu
  return (
    radix && (
      <radix.Item className={menu.item} {...props}>
        {hint ? (
          <>
            {children}
            <span className={menu.hint}>{hint}</span>
          </>
        ) : (
          children
        )}
      </radix.Item>
    )
  )
}

export function AppMenuSeparator() {
  const radix = useMenuLibrary()?.DropdownMenu
  return radix && <radix.Separator className={menu.separator} />
}
