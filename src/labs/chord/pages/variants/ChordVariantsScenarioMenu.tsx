import { ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { scenarioOfCurrentBranch } from '../../../../store/session/openRun.ts'
import { Button } from '../../../../ui/controls/Button.tsx'
import menu from '../../../../ui/menus/ContextMenu.module.css'
import { MenuContent } from '../../../../ui/menus/ContextMenu.tsx'
import { useChordRun } from '../../typedRun.ts'
import styles from './ChordVariantsPage.module.css'
import { CHORD_VARIANTS_PAGE_SCENARIOS } from './presets.ts'
import {
  loadVariantComparisonScenario,
  type VariantComparisonScenario,
  type VariantScenarioLoadResult,
} from './variantsUrl.ts'

interface VariantsScenarioMenuProps {
  chosen: VariantComparisonScenario | undefined
  onChoose: (scenario: Promise<VariantScenarioLoadResult>) => void
}

/** A menu for choosing the scenario to compare: a preset, or the scenario that is open in the lab. */
export function ChordVariantsScenarioMenu({ chosen, onChoose }: VariantsScenarioMenuProps) {
  const opened = useChordRun()
  const current = opened?.scenario.lab === 'chord' ? opened : undefined
  const compareCurrent = () => {
    if (current === undefined) return
    const scenario = scenarioOfCurrentBranch(current)
    const source = current.branch === 0 ? current.source : { builtIn: undefined }
    onChoose(Promise.resolve({ ok: true, chosen: { scenario, source }, position: 0 }))
  }
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button className={styles.choice} title="Choose the scenario to compare">
          <span>{chosen?.scenario.title || 'Scenario'}</span>
          <ChevronDown size={16} />
        </Button>
      </DropdownMenu.Trigger>
      <MenuContent>
        <DropdownMenu.RadioGroup value={chosen?.source.builtIn ?? ''}>
          {CHORD_VARIANTS_PAGE_SCENARIOS.map(({ name, title, hint }) => (
            <DropdownMenu.RadioItem
              key={name}
              value={name}
              data-scenario={name}
              className={menu.item}
              onSelect={() => onChoose(loadVariantComparisonScenario(name, 0))}
            >
              {title}
              <span className={menu.hint}>{hint}</span>
            </DropdownMenu.RadioItem>
          ))}
        </DropdownMenu.RadioGroup>
        {current && (
          <>
            <DropdownMenu.Separator className={menu.separator} />
            <DropdownMenu.Item className={menu.item} onSelect={compareCurrent}>
              Current scenario
              <span className={menu.hint}>
                {current.scenario.title || 'The scenario that you opened last'}
                {current.branch > 0 && `, run ${current.branch + 1}`}
              </span>
            </DropdownMenu.Item>
          </>
        )}
      </MenuContent>
    </DropdownMenu.Root>
  )
}
