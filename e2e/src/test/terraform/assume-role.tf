# A table with two indexes as resources of their own, which Terraform creates concurrently, through an assumed role.
variable "endpoint" {}
variable "table" {}
variable "role" {}
variable "access_key" {}
variable "secret_key" {}

provider "aws" {
  region                  = "us-east-1"
  access_key              = var.access_key
  secret_key              = var.secret_key
  skip_metadata_api_check = true

  assume_role {
    role_arn = var.role
  }

  endpoints {
    dynamodb = var.endpoint
    iam      = var.endpoint
    sts      = var.endpoint
  }
}

resource "aws_dynamodb_table" "orders" {
  name         = var.table
  billing_mode = "PAY_PER_REQUEST"
  hash_key     = "id"

  attribute {
    name = "id"
    type = "S"
  }
}

resource "aws_dynamodb_global_secondary_index" "by" {
  for_each   = toset(["customer", "state"])
  table_name = aws_dynamodb_table.orders.name
  index_name = "by-${each.key}"

  key_schema {
    attribute_name = each.key
    attribute_type = "S"
    key_type       = "HASH"
  }

  projection {
    projection_type = "ALL"
  }
}
