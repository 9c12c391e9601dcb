apiVersion: tepui.dev/v1alpha1
kind: Table
metadata: {name: carts, namespace: shop}
spec: {tableName: carts}
status: {tableID: earlier}
