import type { PageBeats } from '../../lab.ts'
import { formatPlace, type Place, readPlace, START } from './address.ts'
import { costsOf } from './costs.ts'
import { LOADS } from './loads.ts'
import { SERVICES } from './services.ts'

const at = (place: Partial<Place>) => formatPlace({ ...START, ...place })

/** When it pays to rent. */
export const rentBeats: PageBeats = {
  beats: [
    {
      rest: at({}),
      claim:
        'The peak load is ten times the average. If you buy machines for the peak, they are *idle 90% of the time*.',
      check: [
        { path: 'peak', equals: 100 },
        { path: 'mean', equals: 10 },
        { path: 'idle_h', equals: 2160 },
      ],
      question: 'What happens if you buy fewer machines?',
      notes:
        'The loads and prices are examples. Owning is a capital expense and renting an operating expense. A rented hour costs 2.5 times as much as an owned hour, but renting is still cheaper here.',
    },
    {
      rest: at({ owned: 24 }),
      claim:
        'Owned machines have no *elasticity*: 24 machines cannot scale up for the peak, so 32% of the requests are rejected.',
      check: [{ path: 'turnedAway', equals: 0.32 }],
    },
    {
      rest: at({ show: 'even' }),
      claim:
        '*Utility computing* is pay as you go. At $0.10 per hour to rent and $0.04 to own, owning wins only above 40% utilization.',
      check: [{ path: 'breakEven', equals: 0.4 }],
      question: 'What kind of load keeps its machines that busy?',
    },
    {
      rest: at({ load: LOADS.shop }),
      claim:
        'For a gift shop’s seasonal load, the cheapest plan is to *own 20 machines* and rent more on demand.',
      check: [{ path: 'cheapest.owned', equals: 20 }],
    },
    {
      rest: at({ load: LOADS.steady }),
      claim:
        'A steady load keeps its machines at 93% utilization, far above the break-even point, so *owning is cheaper*.',
      check: [
        { path: 'use', equals: 0.93 },
        { path: 'owningIsCheaper', equals: true },
      ],
    },
    {
      rest: at({ show: 'layers' }),
      claim:
        '*Virtualization*: a hypervisor runs several virtual machines. From IaaS to PaaS to SaaS, the provider manages more of the layers.',
      check: [{ path: 'yours', equals: [3, 4, 2, 1, 0] }],
    },
  ],
  draw: async (...of) => (await import('./LoadBars.tsx')).drawSmall(...of),
  async facts(rest) {
    const costs = costsOf(readPlace(rest))
    return {
      ...costs,
      owningIsCheaper: costs.use > costs.breakEven,
      yours: SERVICES.map(({ yours }) => yours),
    }
  },
}
