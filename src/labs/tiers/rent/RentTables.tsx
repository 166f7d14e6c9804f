import { DataTable } from '../../../ui/TwinTable.tsx'
import { type Load, spanOf } from './loads.ts'
import { providedText, SERVICES, yoursText } from './services.ts'

export function RentTables({ load, owned }: { load: Load; owned: number }) {
  const { slot, slots } = spanOf(load)
  return (
    <>
      <DataTable
        caption={`Machines needed per ${slot}, with ${owned} owned`}
        titles={['Time', 'Needed', 'Idle', 'Shortfall']}
      >
        {load.map((need, i) => (
          <tr key={i}>
            <th scope="row">{slots[i]}</th>
            <td>{need}</td>
            <td>{Math.max(0, owned - need)}</td>
            <td>{Math.max(0, need - owned)}</td>
          </tr>
        ))}
      </DataTable>
      <DataTable caption="Who manages each layer?" titles={['Model', 'You', 'The provider']}>
        {SERVICES.map((service) => (
          <tr key={service.name}>
            <th scope="row">{service.name}</th>
            <td>{yoursText(service)}</td>
            <td>{providedText(service)}</td>
          </tr>
        ))}
      </DataTable>
    </>
  )
}
