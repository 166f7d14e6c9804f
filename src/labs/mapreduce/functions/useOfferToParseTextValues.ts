import { useEffect } from 'react'
import { cachedEffectOfParsingTextValues } from '../../../protocols/mapreduce/user-functions/precompute.ts'
import { withTextValueParsingByDefault } from '../../../protocols/mapreduce/user-functions/textValues.ts'
import { showInfoNotice, useNotices } from '../../../store/notices.ts'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import { useMapReduceScenario } from '../typedRun.ts'

/**
 * Shows a notice if converting text values, such as "3" to the number 3, would change the open job's output. The notice
 * has a button that turns on the conversion.
 */
export function useOfferToParseTextValues(): void {
  const scenario = useMapReduceScenario()
  useEffect(() => {
    const difference = scenario?.lab === 'mapreduce' ? cachedEffectOfParsingTextValues(scenario) : undefined
    if (difference === undefined) return
    const id = showInfoNotice('This job’s output depends on text values', [difference], {
      isPersistent: true,
      action: {
        label: 'Convert text values',
        run: () => editScenarioConfig('functions', withTextValueParsingByDefault),
      },
    })
    return () => useNotices.getState().dismiss(id)
  }, [scenario])
}
