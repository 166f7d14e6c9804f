import { ownOrRentFacts } from '../../../../experiments/tiers/pages/own-or-rent/facts.ts'
import { LOAD_PRESETS } from '../../../../experiments/tiers/pages/own-or-rent/loadProfiles.ts'
import { ownOrRentUrlCodec } from '../../../../experiments/tiers/pages/own-or-rent/urlState.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'

/** The key steps that show when renting is cheaper than owning. */
export const ownOrRentKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: ownOrRentUrlCodec.formatWith({}),
      claim:
        'The peak load is ten times the average load. If you buy enough machines for the peak, they are *idle 90% of the time*.',
      check: checksFromExpectedValues({ peak: 100, mean: 10, idle_h: 2160 }),
      question: 'What happens if you buy fewer machines?',
      notes:
        'The loads and prices are examples. You pay for owned machines in advance, and for rented machines as you use them. Per hour, a rented machine costs 2.5 times as much as an owned machine, but renting is still cheaper here.',
    },
    {
      rest: ownOrRentUrlCodec.formatWith({ owned: 24 }),
      claim:
        'Owned machines have no *elasticity*: you cannot add more for the peak. With 24 machines, 32% of the requests are rejected.',
      check: checksFromExpectedValues({ turnedAway: 0.32 }),
    },
    {
      rest: ownOrRentUrlCodec.formatWith({ show: 'even' }),
      claim:
        '*Utility computing* means “pay as you go”: you rent by the hour. Here, owning a machine is cheaper only if it is busy over 40% of the time.',
      check: checksFromExpectedValues({ breakEven: 0.4 }),
      question: 'For which kinds of load are the machines busy more than 40% of the time?',
    },
    {
      rest: ownOrRentUrlCodec.formatWith({ load: LOAD_PRESETS.shop }),
      claim:
        'A gift shop’s load changes with the season. The cheapest plan is to *own 20 machines* and rent more on demand.',
      check: checksFromExpectedValues({ 'cheapest.owned': 20 }),
    },
    {
      rest: ownOrRentUrlCodec.formatWith({ load: LOAD_PRESETS.steady }),
      claim:
        'With a steady load, the machines are busy 93% of the time. This is far above 40%, so *owning is cheaper* than renting.',
      check: checksFromExpectedValues({ use: 0.93, owningIsCheaper: true }),
    },
    {
      rest: ownOrRentUrlCodec.formatWith({ show: 'layers' }),
      claim:
        '*Virtualization*: a hypervisor runs virtual machines. The provider manages some layers in IaaS, more in PaaS, and all in SaaS.',
      check: checksFromExpectedValues({ yours: [3, 4, 2, 1, 0] }),
    },
  ],
  draw: async (...of) => (await import('./LoadBars.tsx')).drawOwnOrRentThumbnail(...of),
  facts: ownOrRentFacts,
}
