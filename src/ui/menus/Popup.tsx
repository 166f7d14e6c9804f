import { Popover } from 'radix-ui'
import type { ComponentProps, ReactNode } from 'react'
import styles from './Popup.module.css'

/** A popover that a button opens. It appears below the button unless `side` is set. */
export function Popup({
  trigger,
  open,
  onOpenChange,
  side = 'bottom',
  align = 'start',
  className = '',
  children,
  ...content
}: {
  /** The button that opens the popover. */
  trigger: ReactNode
  open?: boolean
  onOpenChange?(open: boolean): void
} & ComponentProps<typeof Popover.Content>) {
  return (
    <Popover.Root open={open} onOpenChange={onOpenChange}>
      <Popover.Trigger asChild>{trigger}</Popover.Trigger>
      <Popover.Portal>
        <Popover.Content
          {...content}
          className={`${styles.popup} ${className}`}
          side={side}
          align={align}
          sideOffset={8}
          collisionPadding={8}
        >
          {children}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  )
}
