import { DropdownMenu } from 'radix-ui'
import { useRef, useState } from 'react'
import type { CodeMutation } from '../../engine/scenario/codeMutations.ts'
import { useSession } from '../../store/session/session.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { MenuInstruction } from '../../ui/menus/ContextMenu.tsx'
import { useRequestedMenu } from '../../ui/menus/useRequestedMenu.ts'
import { currentBranchScenario, getLineVariant, type LineVariant, setLineVariant } from './codeMutations.ts'
import styles from './LineMutationMenu.module.css'

/**
 * Returns the possible mutations of a pseudocode line and its current variant, or undefined if the line cannot be
 * changed.
 */
export function useLineMutation(line: string): { readonly bend: CodeMutation; readonly form: LineVariant } | undefined {
  const bend = useSession(({ opened }) => opened?.protocol.format.mutations?.find((mutation) => mutation.line === line))
  const scenario = useSession(({ opened }) => opened && currentBranchScenario(opened))
  return bend === undefined || scenario === undefined ? undefined : { bend, form: getLineVariant(scenario, line) }
}

/** A menu that disables or replaces a line of pseudocode. A changed line also gets a Restore button. */
export function LineMutationMenu({ bend, form, text }: { bend: CodeMutation; form: LineVariant; text: string }) {
  const set = (next: LineVariant) => setLineVariant(bend.line, text, next)
  const alternatives = Object.entries(bend.instead ?? {})
  const [opening, setOpening] = useState<{ readonly instruction?: string }>()
  const trigger = useRef<HTMLButtonElement>(null)
  useRequestedMenu((request) => {
    // A lab can render its listing twice, for wide and for narrow screens.
    if (!('line' in request) || request.line !== bend.line || !trigger.current?.offsetParent) return false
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
            <MenuInstruction text={opening?.instruction} />
            <DropdownMenu.Label className={menu.title}>What if this line were different?</DropdownMenu.Label>
            {form !== 'own' && (
              <DropdownMenu.Item className={menu.item} onSelect={() => set('own')}>
                Restore the original line
                <code className={menu.hint}>{text}</code>
              </DropdownMenu.Item>
            )}
            {bend.canDisable && form !== 'out' && (
              <DropdownMenu.Item className={menu.item} onSelect={() => set('out')}>
                Disable this line
              </DropdownMenu.Item>
            )}
            {alternatives.map(([name, replacement]) =>
              typeof form === 'object' && form.as === name ? null : (
                <DropdownMenu.Item key={name} className={menu.item} onSelect={() => set({ as: name })}>
                  Replace with
                  <code className={menu.hint}>{replacement}</code>
                </DropdownMenu.Item>
              ),
            )}
          </DropdownMenu.Content>
        </DropdownMenu.Portal>
      </DropdownMenu.Root>
      {form !== 'own' && (
        <span className={styles.changed}>
          {form === 'out' ? 'Disabled' : 'Modified'}
          <button type="button" onClick={() => set('own')} aria-label={`Restore: ${text}`}>
            Restore
          </button>
        </span>
      )}
    </>
  )
}
