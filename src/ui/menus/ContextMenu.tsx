import { DropdownMenu } from 'radix-ui'
import { type ComponentProps, useState } from 'react'
import type { UnvalidatedAction } from '../../engine/scenario/scenario.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { ClockHold } from '../hooks/ClockHold.tsx'
import styles from './ContextMenu.module.css'

/**
 * In a window at least this wide (in pixels), a menu always fits either to the left or to the right of the point where
 * it opens.
 */
const MIN_WIDTH_FOR_SIDE = 900

export interface MenuItem {
  readonly label: string
  /** A short description of the item's effect. */
  readonly hint?: string
  readonly disabled?: boolean
  /** Whether the item is a button beside a selected thing. The other items are in its More menu. */
  readonly isPrimary?: boolean
  /** The scenario's action that the item performs, so that a task can offer only its allowed moves. */
  readonly action?: UnvalidatedAction
  run(): void
}

/** Whether an item crashes something, and is therefore red. */
export const isCrashMenuItem = ({ action }: MenuItem): boolean => String(action?.do).startsWith('crash')

/** The box that holds the items of a dropdown menu. Use it inside a `DropdownMenu.Root`. */
export function MenuContent({ children, ...props }: ComponentProps<typeof DropdownMenu.Content>) {
  return (
    <DropdownMenu.Portal>
      <DropdownMenu.Content className={styles.menu} align="start" sideOffset={6} collisionPadding={8} {...props}>
        <ClockHold />
        {children}
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  )
}

/** The instruction in the first row of a menu that was opened by "Try it". */
export function MenuInstructionRow({ text }: { text: string | undefined }) {
  return (
    text && (
      <DropdownMenu.Label className={styles.instruction} data-instruction>
        {text}
      </DropdownMenu.Label>
    )
  )
}

/** One row of a menu for each item. */
export function MenuItemRows({ items }: { items: readonly MenuItem[] }) {
  return items.map((item, index) => (
    <DropdownMenu.Item
      key={`${index} ${item.label}`}
      className={styles.item}
      disabled={item.disabled}
      data-crash={isCrashMenuItem(item) || undefined}
      onSelect={() => item.run()}
    >
      {item.label}
      {item.hint && <span className={styles.hint}>{item.hint}</span>}
    </DropdownMenu.Item>
  ))
}

const NO_ACTIONS: MenuItem = { label: 'No actions are available now', disabled: true, run() {} }

interface ContextMenuProps {
  /** The position in viewport pixels. */
  at: Point
  title: string
  instruction?: string
  items: readonly MenuItem[]
  onClose(): void
}

/** A menu that opens at a point on the page, for a shape in a figure. Closing it restores the keyboard focus. */
export function ContextMenu({ at, title, instruction, items, onClose }: ContextMenuProps) {
  // A menu with an instruction is too tall to fit below the point. It would open upward and cover the narration, so
  // open it to the side.
  const side = instruction !== undefined && window.innerWidth >= MIN_WIDTH_FOR_SIDE ? 'right' : 'bottom'
  // After a click, a restored focus would draw a frame around the figure at the next key press.
  const [opener] = useState(() => document.querySelector<HTMLElement>(':focus-visible'))
  // The menu would give the focus to its anchor, which is gone by then. A dialog that an item has opened keeps it.
  const restoreFocus = () => document.activeElement === document.body && opener?.focus({ preventScroll: true })
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span className={styles.anchor} style={{ left: at.x, top: at.y }} />
      </DropdownMenu.Trigger>
      <MenuContent side={side} aria-label={title} onCloseAutoFocus={restoreFocus}>
        <MenuInstructionRow text={instruction} />
        <DropdownMenu.Label className={styles.title}>{title}</DropdownMenu.Label>
        <MenuItemRows items={items.length > 0 ? items : [NO_ACTIONS]} />
      </MenuContent>
    </DropdownMenu.Root>
  )
}
