import { DropdownMenu } from 'radix-ui'
import styles from './Menu.module.css'

/** From this window width on, the widest menu fits on one side of any point. In pixels. */
const MIN_WIDTH_FOR_SIDE = 900

/** One entry of a menu. */
export interface MenuItem {
  readonly label: string
  /** What it does, in a few words. */
  readonly hint?: string
  readonly disabled?: boolean
  run(): void
}

/** The first row of a menu that Try it has opened. */
export function MenuInstruction({ text }: { text: string | undefined }) {
  return (
    text && (
      <DropdownMenu.Label className={styles.instruction} data-instruction>
        {text}
      </DropdownMenu.Label>
    )
  )
}

/** A menu at a point of the page, for a mark of a drawing. Closing gives the focus back to what had it. */
export function PointMenu({
  at,
  title,
  instruction,
  items,
  onClose,
}: {
  /** In pixels of the viewport. */
  at: { readonly x: number; readonly y: number }
  title: string
  instruction?: string | undefined
  items: readonly MenuItem[]
  onClose(): void
}) {
  // An instruction makes the menu so tall that it would flip upward and cover the narration.
  const side = instruction !== undefined && window.innerWidth >= MIN_WIDTH_FOR_SIDE ? 'right' : 'bottom'
  return (
    <DropdownMenu.Root open modal={false} onOpenChange={(open) => !open && onClose()}>
      <DropdownMenu.Trigger asChild>
        <span className={styles.anchor} style={{ left: at.x, top: at.y }} />
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={styles.menu}
          side={side}
          sideOffset={6}
          align="start"
          collisionPadding={8}
          aria-label={title}
        >
          <MenuInstruction text={instruction} />
          <DropdownMenu.Label className={styles.title}>{title}</DropdownMenu.Label>
          {items.map((item) => (
            <DropdownMenu.Item
              key={item.label}
              className={styles.item}
              disabled={item.disabled ?? false}
              onSelect={() => item.run()}
            >
              {item.label}
              {item.hint && <span className={styles.hint}>{item.hint}</span>}
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
