import { maxOverItems } from '../../../../engine/text/collections.ts'
import type { CapacityPlan, CapacityPlanCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import { totalCostInCents } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import { LOAD_CHART_MAX_MACHINES, periodOfLoadProfile } from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import { MAX_HOURLY_PRICE_IN_CENTS } from '../../../../page-models/tiers/own-or-rent/urlState.ts'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { ParameterSlider } from '../../../../ui/controls/ParameterSlider.tsx'
import { CalculatorSection, LabeledValueList } from '../../../../ui/page/CalculatorPage.tsx'
import { buildBreakEvenChart } from './buildBreakEvenChart.ts'
import styles from './CostComparisonBars.module.css'
import { describeBreakEven, describeUtilization, formatCapacityPercent, formatCentsAsDollars } from './text.ts'

interface OwnOrRentSidebarProps {
  plan: CapacityPlan
  costs: CapacityPlanCosts
  onChange(to: Partial<CapacityPlan>): void
}

export function OwnOrRentSidebar({ plan, costs, onChange }: OwnOrRentSidebarProps) {
  const { owned, use, turnedAway } = costs
  const priceSlider = (name: 'own_ct' | 'rent_ct', letter: string, description: string) => (
    <ParameterSlider
      letter={letter}
      description={description}
      max={MAX_HOURLY_PRICE_IN_CENTS}
      value={plan[name]}
      text={formatCentsAsDollars(plan[name])}
      onChange={(to) => onChange({ [name]: to })}
    />
  )
  return (
    <>
      <CalculatorSection title="Machines and example prices" hasMainSettings>
        <ParameterSlider
          letter="n"
          description="Owned"
          min={0}
          max={LOAD_CHART_MAX_MACHINES}
          value={owned}
          onChange={(to) => onChange({ owned: to })}
        />
        {priceSlider('own_ct', 'o', 'Own, per hour')}
        {priceSlider('rent_ct', 'r', 'Rent, per hour')}
      </CalculatorSection>
      <CalculatorSection title={`Cost per ${periodOfLoadProfile(plan.load).name}`} showInPresenterMode>
        <CostComparisonBars costs={costs} />
        <LabeledValueList
          rows={[
            ['Idle time of owned machines', owned === 0 ? 'none' : formatCapacityPercent(1 - use)],
            ['Requests rejected', turnedAway === 0 ? 'none' : formatCapacityPercent(turnedAway), turnedAway > 0],
          ]}
        />
      </CalculatorSection>
      <CalculatorSection title={describeBreakEven(costs)}>
        <p>
          Break-even: o / r = {formatCapacityPercent(costs.breakEven)}. {describeUtilization(costs)}
        </p>
        <InteractiveChart chart={buildBreakEvenChart(plan, costs)} height={230} small />
      </CalculatorSection>
    </>
  )
}

/**
 * Compares the costs of owning, renting and the cheapest mix. The owned part of each bar is solid, and the rented part
 * is striped.
 */
function CostComparisonBars({ costs: { owned, owning, renting, cheapest, turnedAway } }: { costs: CapacityPlanCosts }) {
  const rows = [
    { option: 'own', name: `Own ${owned}${turnedAway > 0 ? ' (too few)' : ''}`, bill: owning },
    { option: 'rent', name: 'Rent all', bill: renting },
    { option: 'both', name: `Own ${cheapest.owned}, rent the rest`, bill: cheapest },
  ]
  const max_ct = maxOverItems(rows, ({ bill }) => totalCostInCents(bill), 1)
  return rows.map(({ option, name, bill }) => (
    <div key={option} className={styles.bill}>
      {name}
      <svg aria-hidden="true">
        <rect width={`${(100 * totalCostInCents(bill)) / max_ct}%`} height="100%" fill="url(#stripes-cat-2)" />
        <rect width={`${(100 * bill.own_ct) / max_ct}%`} height="100%" fill="var(--cat-1)" />
      </svg>
      <b data-value={option}>{formatCentsAsDollars(totalCostInCents(bill))}</b>
    </div>
  ))
}
