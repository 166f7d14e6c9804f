import { ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { useSession } from '../../../store/session.ts'
import { Button } from '../../../ui/Button.tsx'
import menu from '../../../ui/Menu.module.css'
import { type Chosen, openChoice, type Read } from './address.ts'
import { CHOICES } from './choices.ts'
import styles from './VariantsPage.module.css'

/** A menu for choosing the scenario to compare: a preset, or the scenario that is open in the lab. */
export function ScenarioChoice({
  chosen,
  onChoose,
}: {
  chosen: Chosen | undefined
  onChoose: (scenario: Promise<Read>) => void
}) {
  const opened = useSession((session) => session.opened)
  const own = opened?.scenario.lab === 'chord' ? opened : undefined
  const compareOwn = () => {
    if (own === undefined) return
    const { scenario } = own.tree.branch(own.branch)
    const source = own.branch === 0 ? own.source : { builtIn: undefined }
    onChoose(Promise.resolve({ ok: true, chosen: { scenario, source }, position: 0 }))
  }
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button className={styles.choice} title="Choose the scenario to compare">
          <span>{chosen?.scenario.title || 'Scenario'}</span>
          <ChevronDown size={16} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} sideOffset={6} align="start" collisionPadding={8}>
          <DropdownMenu.RadioGroup value={chosen?.source.builtIn ?? ''}>
            {CHOICES.map(({ name, title, hint }) => (
              <DropdownMenu.RadioItem
                key={name}
                value={name}
                data-scenario={name}
                className={menu.item}
                onSelect={() => onChoose(openChoice(name, 0))}
              >
                {title}
                <span className={menu.hint}>{hint}</span>
              </DropdownMenu.RadioItem>
            ))}
          </DropdownMenu.RadioGroup>
          {own && (
            <>
              <DropdownMenu.Separator className={menu.separator} />
              <DropdownMenu.Item className={menu.item} onSelect={compareOwn}>
                Current scenario
                <span className={menu.hint}>
                  {own.scenario.title || 'The scenario that is open in the lab'}
                  {own.branch > 0 && `, branch ${own.branch + 1}`}
                </span>
              </DropdownMenu.Item>
            </>
          )}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
