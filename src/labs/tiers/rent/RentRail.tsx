import { InteractiveChart } from '../../../ui/chart/Chart.tsx'
import { ParameterSlider } from '../../../ui/Slider.tsx'
import { CalculatorSection, StatList } from '../../../ui/sheet/Sheet.tsx'
import { DEAREST_ct } from './address.ts'
import { Bills } from './Bills.tsx'
import { breakEvenPicture } from './breakEven.ts'
import type { Costs, Plan } from './costs.ts'
import { MOST_MACHINES, spanOf } from './loads.ts'
import { breakEvenText, moneyText, shareText, usageText } from './words.ts'

export function RentRail({ plan, costs, onChange }: { plan: Plan; costs: Costs; onChange(to: Partial<Plan>): void }) {
  const { own_ct, rent_ct } = plan
  const { owned, use, turnedAway } = costs
  return (
    <>
      <CalculatorSection title="Machines and example prices">
        <ParameterSlider
          letter="n"
          description="Owned"
          min={0}
          max={MOST_MACHINES}
          value={owned}
          onChange={(to) => onChange({ owned: to })}
        />
        <ParameterSlider
          letter="o"
          description="Own, per hour"
          max={DEAREST_ct}
          value={own_ct}
          text={moneyText(own_ct)}
          onChange={(to) => onChange({ own_ct: to })}
        />
        <ParameterSlider
          letter="r"
          description="Rent, per hour"
          max={DEAREST_ct}
          value={rent_ct}
          text={moneyText(rent_ct)}
          onChange={(to) => onChange({ rent_ct: to })}
        />
      </CalculatorSection>
      <CalculatorSection title={`Cost per ${spanOf(plan.load).name}`} showInPresenterMode>
        <Bills costs={costs} />
        <StatList
          rows={[
            ['Idle time of owned machines', owned === 0 ? 'none' : shareText(1 - use)],
            ['Requests rejected', turnedAway === 0 ? 'none' : shareText(turnedAway), turnedAway > 0],
          ]}
        />
      </CalculatorSection>
      <CalculatorSection title={breakEvenText(costs)}>
        <p>
          Break-even: o / r = {shareText(costs.breakEven)}. {usageText(costs)}
        </p>
        <InteractiveChart chart={breakEvenPicture(plan, costs)} height={230} small />
      </CalculatorSection>
    </>
  )
}
