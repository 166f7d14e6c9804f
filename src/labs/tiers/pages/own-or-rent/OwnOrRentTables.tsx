import { DataTable } from '../../../../ui/stage/TableView.tsx'
import { type LoadProfile, timeSpanOfLoad } from './loadProfiles.ts'
import { CLOUD_SERVICE_MODELS, formatProviderManagedLayers, formatUserManagedLayers } from './serviceModels.ts'

export function OwnOrRentTables({ load, owned }: { load: LoadProfile; owned: number }) {
  const { slot, slots } = timeSpanOfLoad(load)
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
        {CLOUD_SERVICE_MODELS.map((service) => (
          <tr key={service.name}>
            <th scope="row">{service.name}</th>
            <td>{formatUserManagedLayers(service)}</td>
            <td>{formatProviderManagedLayers(service)}</td>
          </tr>
        ))}
      </DataTable>
    </>
  )
}
