// The first script of the single file. The page's Content Security Policy allows the unpacked app by its hash.

async function startApp(): Promise<void> {
  const response = await fetch(`data:application/gzip;base64,${document.getElementById('app')?.textContent}`)
  const script = document.createElement('script')
  script.textContent = await new Response(response.body?.pipeThrough(new DecompressionStream('gzip'))).text()
  document.body.append(script)
}

startApp().catch(() => {
  document.body.textContent = 'Clusterscope could not start. Download the file again, or use a newer browser.'
})
