import { DropdownMenu } from 'radix-ui'
import { useRef, useState } from 'react'
import { useSession } from '../../store/session/session.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { MenuInstruction } from '../../ui/menus/ContextMenu.tsx'
import { useMenuRequestHandler } from '../../ui/menus/useMenuRequestHandler.ts'
import type { PseudocodeLineVariant } from '../../ui/panes/lineVariant.ts'
import type { FeatureSlotProps } from '../../ui/slots.tsx'
import { setPseudocodeLineVariant } from './codeMutations.ts'
import styles from './PseudocodeMutationMenu.module.css'

/** A menu that disables or replaces a line of pseudocode. A changed line also gets a Restore button. */
export function PseudocodeMutationMenu({ mutation, variant, text }: FeatureSlotProps['ListingLineMenu']) {
  const set = (next: PseudocodeLineVariant) => setPseudocodeLineVariant(mutation.line, text, next)
  const alternatives = Object.entries(mutation.instead ?? {})
  const [opening, setOpening] = useState<{ readonly instruction?: string }>()
  const whyUnavailable = useSession(({ opened }) => mutation.whyUnavailable?.(opened?.scenario.config))
  const isUnavailable = whyUnavailable !== undefined
  const trigger = useRef<HTMLButtonElement>(null)
  useMenuRequestHandler((request) => {
    // A lab can render its pseudocode twice, for wide and for narrow screens. Only the visible copy (with an
    // `offsetParent`) opens the menu.
    if (!('line' in request) || request.line !== mutation.line || !trigger.current?.offsetParent) return false
    trigger.current.scrollIntoView({ block: 'nearest' })
    setOpening(request)
    return true
  })
  return (
    <>
      <DropdownMenu.Root
        modal={false}
        open={opening !== undefined}
        onOpenChange={(isOpen) => setOpening(isOpen ? {} : undefined)}
      >
        <DropdownMenu.Trigger
          ref={trigger}
          className={styles.line}
          aria-label={`Disable or change this line: ${text}`}
          title="Disable or change this line"
        >
          ⋮
        </DropdownMenu.Trigger>
        <DropdownMenu.Portal>
          <DropdownMenu.Content className={menu.menu} align="start" sideOffset={2} collisionPadding={8}>
            <MenuInstruction text={whyUnavailable ?? opening?.instruction} />
            <DropdownMenu.Label className={menu.title}>What if this line were different?</DropdownMenu.Label>
            {variant !== 'own' && (
              <DropdownMenu.Item className={menu.item} onSelect={() => set('own')}>
                Restore the original line
                <code className={menu.hint}>{text}</code>
              </DropdownMenu.Item>
            )}
            {mutation.canDisable && variant !== 'out' && (
              <DropdownMenu.Item className={menu.item} disabled={isUnavailable} onSelect={() => set('out')}>
                Disable this line
              </DropdownMenu.Item>
            )}
            {alternatives.map(([name, replacement]) =>
              typeof variant === 'object' && variant.as === name ? null : (
                <DropdownMenu.Item
                  key={name}
                  className={menu.item}
                  disabled={isUnavailable}
                  onSelect={() => set({ as: name })}
                >
                  Replace with
                  <code className={menu.hint}>{replacement}</code>
                </DropdownMenu.Item>
              ),
            )}
          </DropdownMenu.Content>
        </DropdownMenu.Portal>
      </DropdownMenu.Root>
      {variant !== 'own' && (
        <span className={styles.changed}>
          {variant === 'out' ? 'Disabled' : 'Modified'}
          <button type="button" onClick={() => set('own')} aria-label={`Restore: ${text}`}>
            Restore
          </button>
        </span>
      )}
    </>
  )
}
