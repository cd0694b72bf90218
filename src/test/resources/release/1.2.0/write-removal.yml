leave it in the archive only: {api: DELETE /api/v1/hooks/<o1>}
